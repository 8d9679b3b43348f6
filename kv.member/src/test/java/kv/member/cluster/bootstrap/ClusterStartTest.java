package kv.member.cluster.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kv.member.cluster.ClusterBootstrap;
import kv.member.cluster.peer.RemoteCluster.Described;
import kv.member.config.RefusedStart;
import kv.store.schema.MemberRow;
import kv.transport.peer.PeerVersion;
import org.junit.jupiter.api.Test;

/// Matches `--initial-cluster` of a joining member with the members of a running cluster.
class ClusterStartTest {

    private static MemberRow member(long id, String name, String url) {
        return new MemberRow(id, List.of(url), false, name, List.of());
    }

    private static List<String> matched(String first) {
        MemberRow self = member(2, "b", "http://127.0.0.1:2");
        var named = new ClusterBootstrap(self, List.of(self, member(1, "a", first)), 1, false);
        return ClusterStart.matched(named, new Described(7, List.of(
                member(11, "a", "http://127.0.0.1:1"), member(12, "", "http://127.0.0.1:2"))))
                .stream().map(member -> member.id() + member.name()).toList();
    }

    @Test
    void findsAMemberByAnotherNameOfItsAddress() {
        assertEquals(List.of("11a", "12b"), matched("http://LocalHost:1"));
    }

    @Test
    void refusesANewerClusterWithEtcdsTextAndBothVersions() {
        ClusterStart.requireSupported(new PeerVersion(3, 7));

        RefusedStart refusal = assertThrows(RefusedStart.class,
                () -> ClusterStart.requireSupported(new PeerVersion(3, 8)));

        assertEquals("incompatible with current running cluster", refusal.reason());
        assertTrue(refusal.nextStep().orElseThrow().contains("3.8, newer than kvd's 3.7"));
    }

    @Test
    void refusesAnotherAddressOrPort() {
        assertThrows(RefusedStart.class, () -> matched("http://127.0.0.2:1"));
        assertThrows(RefusedStart.class, () -> matched("http://LocalHost:2"));
    }
}
