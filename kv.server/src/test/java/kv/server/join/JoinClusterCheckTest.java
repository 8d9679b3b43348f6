package kv.server.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JoinClusterCheckTest {

    private final FakeCluster second = new FakeCluster(1);
    private final JoinClusterCheck comparison =
            new JoinClusterCheck(Map.of("first", new FakeCluster(1), "second", second));

    private boolean round() {
        return comparison.runRound(FakeCluster.ID, unused -> false);
    }

    @Test
    void oneEndpointOfAnotherClusterIsReportedUntilItBelongsToThisOne() {
        second.clusterId = 0xc2;
        assertFalse(round());
        assertEquals(Optional.of(0xc2L), comparison.otherClusterId());

        second.clusterId = FakeCluster.ID;
        assertTrue(round());
        assertEquals(Optional.empty(), comparison.otherClusterId());
    }

    @Test
    void aSilentEndpointIsAskedAgainButNotOneThatRefusesTheCredentials() {
        second.beforeChange = () -> {
            throw new JoinObstacle("connection refused", "");
        };
        assertFalse(round());
        second.beforeChange = () -> {
            throw JoinCoordinator.refusal("wrong password", "");
        };
        assertTrue(round());
        assertEquals(Optional.empty(), comparison.otherClusterId());
    }

    @Test
    void theUrlOfAMemberIsNotAsked() {
        second.beforeChange = () -> fail("asked");

        assertTrue(comparison.runRound(FakeCluster.ID, "second"::equals));
    }
}
