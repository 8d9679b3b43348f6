package kv.member.service.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.store.password.Bcrypt;
import org.junit.jupiter.api.Test;

class CredentialsTest {

    private static Credentials of(String password) {
        return Credentials.of(AuthenticateRequest.newBuilder()
                .setName("ann").setPassword(password).build());
    }

    @Test
    void keepNoMoreOfAPasswordThanIsLookedAt() {
        assertEquals(new Credentials("ann", ByteString.copyFromUtf8("pw")), of("pw"));
        assertEquals(Bcrypt.MAX_PASSWORD_BYTES, of("\u00e9".repeat(500_000)).password().size());
    }

    @Test
    void areNeverShown() {
        assertEquals("ann", of("secret").toString());
    }
}
