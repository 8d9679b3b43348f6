package kv.server.http;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DataReadinessTest {

    private long nowSeconds;

    private DataReadiness withholding(boolean sinceStart) {
        return new DataReadiness(
                () -> true, sinceStart, () -> TimeUnit.SECONDS.toNanos(nowSeconds));
    }

    @Test
    void aNewVerdictFailsEveryProbe() {
        assertTrue(withholding(false).fails(true));
    }

    /// The member may wait for a quorum for long, and the kubelet probes every ten seconds.
    @Test
    void afterARestartTheStartupProbePassesForMoreThanItsPeriod() {
        DataReadiness readiness = withholding(true);
        assertTrue(readiness.fails(false));
        nowSeconds = 200;
        assertFalse(readiness.fails(true));
        nowSeconds += 14;
        assertFalse(readiness.fails(true));
        assertTrue(readiness.fails(false));
        nowSeconds += 1;
        assertTrue(readiness.fails(true));
    }
}
