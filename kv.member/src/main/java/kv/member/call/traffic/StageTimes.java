package kv.member.call.traffic;

import kv.member.loop.Clock;

/// The time that one call has spent in each [CallStage]. It passes from thread to thread with its
/// call.
public final class StageTimes {
    private static final int STAGE_COUNT = CallStage.values().length;

    private final Clock clock;
    private final long startNs;
    private final long[] spentNs = new long[STAGE_COUNT];
    private CallStage stage = CallStage.WAITING;
    private long stageStartNs;

    /// Starts timing a call now, in [CallStage#WAITING].
    public StageTimes(Clock clock) {
        this.clock = clock;
        startNs = clock.nowNs();
        stageStartNs = startNs;
    }

    /// Ends the current stage now, and begins `next`.
    public void enter(CallStage next) {
        enter(next, clock.nowNs());
    }

    /// Ends the current stage at `atNs`, but not before its start, and begins `next`.
    public void enter(CallStage next, long atNs) {
        long tookNs = Math.max(0, atNs - stageStartNs);
        spentNs[stage.ordinal()] += tookNs;
        stageStartNs += tookNs;
        stage = next;
    }

    /// When the call has arrived.
    public long startNs() {
        return startNs;
    }

    /// When the current stage has begun.
    public long stageStartNs() {
        return stageStartNs;
    }

    /// The time from the call's arrival to the start of the current stage.
    public long totalNs() {
        return stageStartNs - startNs;
    }

    /// The time spent in a stage, not counting the stage that is still running.
    public long spentNs(CallStage of) {
        return spentNs[of.ordinal()];
    }
}
