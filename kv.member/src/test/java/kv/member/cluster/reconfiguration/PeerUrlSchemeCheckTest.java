package kv.member.cluster.reconfiguration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import kv.api.KvException;
import kv.member.cluster.MemberPrograms;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerUrlSchemeCheckTest {

    @ParameterizedTest
    @CsvSource({
        "http://b:1, http://a:1, MIXED, accepted",
        "unixs://b, http://a:1, UNKNOWN, accepted",
        "wire://b, http://a:1, KVD_ALONE, accepted",
        "wire://b, http://a:1, MIXED, etcd cannot run",
        "wire://b, http://a:1, UNKNOWN, etcd cannot run",
        "wire://b, wire://a, UNKNOWN, accepted",
        "other://b, wire://a, KVD_ALONE, etcdserver: given member URLs are invalid"})
    void aSchemeNeedsItsTransportAndAClusterWithoutEtcd(
            String url, String present, MemberPrograms programs, String expected) {
        String result = "accepted";
        try {
            new PeerUrlSchemeCheck("wire"::equals, () -> programs)
                    .check(List.of(url), List.of(present));
        } catch (KvException e) {
            result = e.getMessage().replaceFirst(" beside.*", "");
        }
        assertEquals(expected, result);
    }
}
