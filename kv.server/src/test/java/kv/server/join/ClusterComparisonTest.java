package kv.server.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterComparisonTest {

    private final FakeCluster second = new FakeCluster(1);
    private final ClusterComparison comparison =
            new ClusterComparison(Map.of("first", new FakeCluster(1), "second", second));

    private boolean round() {
        return comparison.round(FakeCluster.ID, _ -> false);
    }

    @Test
    void oneEndpointOfAnotherClusterIsReportedUntilItBelongsToThisOne() {
        second.clusterId = 0xc2;
        assertFalse(round());
        assertEquals(Optional.of(0xc2L), comparison.otherCluster());

        second.clusterId = FakeCluster.ID;
        assertTrue(round());
        assertEquals(Optional.empty(), comparison.otherCluster());
    }

    @Test
    void aSilentEndpointIsAskedAgainButNotOneThatRefusesTheCredentials() {
        second.beforeChange = () -> {
            throw new Obstacle("connection refused", "");
        };
        assertFalse(round());
        second.beforeChange = () -> {
            throw Join.refused("wrong password", "");
        };
        assertTrue(round());
        assertEquals(Optional.empty(), comparison.otherCluster());
    }

    @Test
    void theUrlOfAMemberIsNotAsked() {
        second.beforeChange = () -> fail("asked");

        assertTrue(comparison.round(FakeCluster.ID, "second"::equals));
    }
}
