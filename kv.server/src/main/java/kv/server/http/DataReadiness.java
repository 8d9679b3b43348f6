package kv.server.http;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Fails `/readyz` while the member withholds its data, except for a moment after a restart. Any
/// thread.
///
/// kubeadm's startup probe is `/readyz`, and the kubelet restarts a pod until that probe has passed
/// once. A contradicted member still votes, and an operator must be able to reach it. So if it
/// starts with its verdict, it passes for a little more than one period of that probe.
final class DataReadiness {

    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(15);

    private final BooleanSupplier withholdsData;
    private final boolean contradictedAtStart;
    private final LongSupplier nowNs;
    private OptionalLong graceStartNs = OptionalLong.empty();

    DataReadiness(BooleanSupplier withholdsData, boolean contradictedAtStart, LongSupplier nowNs) {
        this.withholdsData = withholdsData;
        this.contradictedAtStart = contradictedAtStart;
        this.nowNs = nowNs;
    }

    /// @param mayEndStartup whether the request looks like the startup probe, and passes all other
    ///     checks
    boolean fails(boolean mayEndStartup) {
        return withholdsData.getAsBoolean()
                && !(mayEndStartup && contradictedAtStart && isWithinGrace());
    }

    private synchronized boolean isWithinGrace() {
        long now = nowNs.getAsLong();
        graceStartNs = OptionalLong.of(graceStartNs.orElse(now));
        return now - graceStartNs.getAsLong() < GRACE_NS;
    }
}
