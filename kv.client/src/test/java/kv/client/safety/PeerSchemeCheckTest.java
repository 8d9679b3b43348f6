package kv.client.safety;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kv.api.pb.etcdserverpb.Member;
import org.junit.jupiter.api.Test;

class PeerSchemeCheckTest {
    private static final Member SECURE = Member.newBuilder().addPeerURLs("https://b:1").build();

    @Test
    void aPeerWithoutTlsIsFoundOnlyIfAllOthersHaveIt() {
        List<String> plain = List.of("http://a:1");
        assertTrue(PeerSchemeCheck.lacksTls(plain, List.of(SECURE)));
        assertFalse(PeerSchemeCheck.lacksTls(List.of("https://a:1"), List.of(SECURE)));
        assertFalse(PeerSchemeCheck.lacksTls(plain, List.of(Member.getDefaultInstance())));
        assertFalse(PeerSchemeCheck.lacksTls(plain,
                List.of(SECURE, Member.newBuilder().addPeerURLs("http://c:1").build())));
    }
}
