package kv.member.call.traffic;

import kv.member.loop.Clock;

/// The time that one call has spent in each [Stage]. It passes from thread to thread with its call.
public final class StageTimes {
    private static final int STAGES = Stage.values().length;

    private final Clock clock;
    private final long startNs;
    private final long[] spentNs = new long[STAGES];
    private Stage stage = Stage.WAITING;
    private long sinceNs;

    /// Starts timing a call now, in [Stage#WAITING].
    public StageTimes(Clock clock) {
        this.clock = clock;
        startNs = clock.nowNs();
        sinceNs = startNs;
    }

    /// Ends the current stage now, and begins `next`.
    public void enter(Stage next) {
        enter(next, clock.nowNs());
    }

    /// Ends the current stage at `atNs`, but not before its start, and begins `next`.
    public void enter(Stage next, long atNs) {
        long tookNs = Math.max(0, atNs - sinceNs);
        spentNs[stage.ordinal()] += tookNs;
        sinceNs += tookNs;
        stage = next;
    }

    /// When the call has arrived.
    public long startNs() {
        return startNs;
    }

    /// When the current stage has begun.
    public long sinceNs() {
        return sinceNs;
    }

    /// The time from the call's arrival to the start of the current stage.
    public long totalNs() {
        return sinceNs - startNs;
    }

    /// The time spent in a stage, not counting the stage that is still running.
    public long spentNs(Stage of) {
        return spentNs[of.ordinal()];
    }
}
