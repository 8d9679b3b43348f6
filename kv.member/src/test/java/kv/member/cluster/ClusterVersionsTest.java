package kv.member.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kv.store.schema.ClusterRows;
import kv.transport.peer.PeerVersion;
import org.junit.jupiter.api.Test;

class ClusterVersionsTest {

    private static final ClusterRows.Downgrade TO_36 = new ClusterRows.Downgrade("3.6.0", true);

    private static List<Optional<PeerVersion>> members(String... versions) {
        return Stream.of(versions).map(PeerVersion::parse).toList();
    }

    @Test
    void theClusterVersionIsTheLowestOfItsMembers() {
        assertEquals(Optional.of("3.6.0"), ClusterVersions.next(
                "3.5.0", ClusterRows.Downgrade.NONE, members("3.7.1", "3.6.14")));
        assertEquals(Optional.empty(), ClusterVersions.next(
                "3.6.0", ClusterRows.Downgrade.NONE, members("3.7.1", "3.6.14")));
    }

    @Test
    void aFollowerProposesOnlyAMissingVersionAndOnlyIfAllHaveResponded() {
        assertEquals(Optional.of("3.6.0"), ClusterVersions.missing("", members("3.7.1", "3.6.14")));
        assertEquals(Optional.empty(), ClusterVersions.missing("", members("3.7.1", "not known")));
        assertEquals(Optional.empty(), ClusterVersions.missing("3.6.0", members("3.7.1", "3.7.1")));
    }

    @Test
    void aDowngradeLowersTheVersionByOneAndKeepsItThere() {
        assertEquals(Optional.of("3.6.0"),
                ClusterVersions.next("3.7.0", TO_36, members("3.7.1", "3.7.1")));
        assertEquals(Optional.empty(),
                ClusterVersions.next("3.6.0", TO_36, members("3.7.1", "3.7.1")));
        assertEquals(Optional.empty(),
                ClusterVersions.next("3.6.0", TO_36, members("3.7.1", "3.6.14")));
    }

    @Test
    void aDowngradeWaitsForMembersThatDoNotRespond() {
        assertEquals(Optional.empty(),
                ClusterVersions.next("3.7.0", TO_36, members("3.7.1", "not known")));
    }

    @Test
    void theVersionRisesAgainAfterACancelledDowngrade() {
        assertEquals(Optional.of("3.7.0"), ClusterVersions.next(
                "3.6.0", ClusterRows.Downgrade.NONE, members("3.7.1", "3.7.1")));
    }
}
