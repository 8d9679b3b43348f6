package kv.member.consensus.apply;

import kv.member.loop.SustainedDuration;

/// Estimates how long committed entries wait for kvd-apply. Confined to that thread, except
/// [#waitNs].
///
/// The cost of entries differs by orders of magnitude. So each measurement covers a whole backlog:
/// it ends when all entries are applied that were waiting at its start. Nothing is remembered once
/// no entry waits.
final class ApplyPace {

    /// A backlog that has grown by more than this factor probably consists of cheaper entries.
    private static final int MAX_GROWTH = 4;

    private final SustainedDuration entryTime = new SustainedDuration();
    private volatile long latestBacklogNs;
    private long startNs;
    private long startIndex;
    /// The last entry of the backlog that is being measured; 0 if none.
    private long endIndex;

    /// Called after each turn that has applied entries.
    ///
    /// @param queuedIndex the newest entry that kvd-apply has been given
    void onTurnEnd(long appliedIndex, long queuedIndex, long nowNs) {
        if (appliedIndex >= queuedIndex) {
            entryTime.clear();
            endIndex = 0;
        } else if (appliedIndex >= endIndex) {
            if (endIndex != 0) {
                latestBacklogNs = nowNs - startNs;
                entryTime.add(latestBacklogNs / (appliedIndex - startIndex));
            }
            startNs = nowNs;
            startIndex = appliedIndex;
            endIndex = queuedIndex;
        }
    }

    /// How long this many entries will take; 0 until two backlogs have been measured. Any thread.
    long waitNs(long entryCount) {
        return Math.min(entryCount * entryTime.ns(), MAX_GROWTH * latestBacklogNs);
    }
}
