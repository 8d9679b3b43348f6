package kv.member.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.util.Base64;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordRequest;
import kv.api.pb.etcdserverpb.InternalAuthenticateRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.store.password.Bcrypt;
import kv.store.wal.EncodedEntry;
import org.junit.jupiter.api.Test;

class SecretScrubberTest {

    private static InternalRaftRequest cleaned(InternalRaftRequest.Builder command)
            throws IOException {
        byte[] content = SecretScrubber.removeFrom(
                EncodedEntry.of(7, 2, 0, command.build().toByteArray())).content();
        assertFalse(new String(content, ISO_8859_1).contains("secret"));
        return InternalRaftRequest.parseFrom(content);
    }

    @Test
    void loginKeepsOnlyItsUser() throws IOException {
        assertEquals("ann", cleaned(InternalRaftRequest.newBuilder().setAuthenticate(
                InternalAuthenticateRequest.newBuilder().setName("ann").setPassword("secret")
                        .setSimpleToken("secret"))).getAuthenticate().getName());
    }

    @Test
    void aRequestMayBeNestedAsDeeplyAsAClientCanSendIt() throws IOException {
        UnknownFieldSet groups = UnknownFieldSet.getDefaultInstance();
        for (int depth = 0; depth < 250; depth++) {
            groups = UnknownFieldSet.newBuilder().addField(15,
                    UnknownFieldSet.Field.newBuilder().addGroup(groups).build()).build();
        }
        byte[] entry = InternalRaftRequest.newBuilder().setAuthUserAdd(AuthUserAddRequest
                .newBuilder().setPassword("secret").setHashedPassword("hash")
                .setUnknownFields(groups)).build().toByteArray();

        byte[] content = SecretScrubber.removeFrom(EncodedEntry.of(7, 2, 0, entry)).content();

        assertFalse(new String(content, ISO_8859_1).contains("secret"));
    }

    @Test
    void passwordKeepsTheHashThatItHas() throws IOException {
        assertEquals("hash", cleaned(InternalRaftRequest.newBuilder().setAuthUserChangePassword(
                AuthUserChangePasswordRequest.newBuilder().setPassword("secret")
                        .setHashedPassword("hash"))).getAuthUserChangePassword()
                .getHashedPassword());
    }

    @Test
    void passwordWithoutOneGetsTheSameHashOnEveryMember() throws IOException {
        var command = InternalRaftRequest.newBuilder()
                .setAuthUserAdd(AuthUserAddRequest.newBuilder().setPassword("secret"));

        String hash = cleaned(command).getAuthUserAdd().getHashedPassword();

        assertTrue(Bcrypt.matches("secret".getBytes(UTF_8), Base64.getDecoder().decode(hash)));
        assertEquals(hash, cleaned(command).getAuthUserAdd().getHashedPassword());
    }
}
