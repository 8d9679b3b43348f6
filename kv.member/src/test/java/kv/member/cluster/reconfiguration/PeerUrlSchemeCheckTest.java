package kv.member.cluster.reconfiguration;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import kv.api.KvException;
import kv.member.cluster.MemberPrograms;
import kv.member.cluster.version.EtcdRelease;
import kv.member.cluster.version.ReportedProgram;
import kv.member.cluster.version.ReportedPrograms;
import org.junit.jupiter.api.function.Executable;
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
            new PeerUrlSchemeCheck("wire"::equals, () -> programs, first -> false)
                    .check(List.of(url), List.of(present));
        } catch (KvException e) {
            result = e.getMessage().replaceFirst(" beside.*", "");
        }
        assertEquals(expected, result);
    }

    @ParameterizedTest
    @CsvSource({
        "unix:///run/b, 3.4.45, true", "unixs://b, 3.5.12, true", "unix://b:1/c, 3.5.12, true",
        "unix://a:b:1, 3.5.12, true", "unix://b:1, 3.4.45, false", "http://b:1, 3.4.45, false",
        "unix:///run/b, 3.5.13, false", "unix:///run/b, 3.6.0, false"})
    void theOldReleasesOfEtcdGetNoPathOfASocket(String url, String release, boolean refused) {
        var etcd = new ReportedProgram(
                EtcdRelease.parse(release).orElseThrow(), OptionalInt.empty());
        var schemes = new PeerUrlSchemeCheck(scheme -> false, () -> MemberPrograms.MIXED,
                new ReportedPrograms(Map.of(1L, etcd), true)::mayHaveEtcdBefore);
        Executable check = () -> schemes.check(List.of(url), List.of("http://a:1"));
        if (refused) {
            assertThrows(KvException.class, check);
        } else {
            assertDoesNotThrow(check);
        }
    }
}
