package kv.member.storage.growth;

import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.cluster.version.ReportedProgram;
import kv.member.consensus.command.ProposalCheck;
import kv.member.consensus.command.ProposalRegistry;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryShare;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.ReadView;

/// Measures the heap that the stored data needs, and keeps it within the [DataCapacity]. Any
/// thread.
///
/// The proposer may have admitted a write only because it had already finished a compaction that
/// this member has not. So compactions come before new data while this member replays entries after
/// its start, and while its data needs more than its share.
public final class DataGrowth {

    /// The heap overhead of one row in an engine that keeps its rows in the heap.
    private static final long ROW_OVERHEAD_BYTES = 64;

    private final MvccStore store;
    private final boolean rowsInHeap;
    private final MemberMemory memory;
    private final DataCapacity capacity;
    private volatile boolean replaying = true;
    private volatile BooleanSupplier extraHurryCondition = () -> false;
    /// Completes when the compactions end that were pending at the first write after the replay;
    /// null until that write.
    private Future<Void> replayedCompactions;

    /// @param rowsInHeap whether the storage engine keeps its rows in the heap
    public DataGrowth(long selfId, String name, MvccStore store, boolean rowsInHeap,
            MemberMemory memory, MetricRegistry metrics) {
        this.store = store;
        this.rowsInHeap = rowsInHeap;
        this.memory = memory;
        capacity = new DataCapacity(selfId, name, memory,
                () -> store.footprint().worstCaseBytes() + engineBytes());
        long shareBytes = memory.plannedBytes(MemoryShare.DATA);
        store.hurryCompactionsWhile(
                () -> replaying || capacity.neededBytes() > shareBytes
                        || extraHurryCondition.getAsBoolean());
        memory.addUsageMeter(MemoryShare.DATA, () -> store.footprint().usedBytes() + engineBytes());
        metrics.gauge("kvd_data_needed_bytes",
                "The heap that the stored data needs, including the room to delete it.",
                Map.of(), capacity::neededBytes);
        metrics.gauge("kvd_data_limit_bytes",
                "The needed heap at which growth is refused, for the voter with the least room."
                        + " A learner reports its own limit.",
                Map.of(), capacity::monitoredLimitBytes);
    }

    /// The limit on how far the stored data may grow in the heap.
    public DataCapacity capacity() {
        return capacity;
    }

    /// Sets one more condition under which compactions come before new data. The condition is
    /// evaluated on any thread.
    public void hurryAlsoWhile(BooleanSupplier condition) {
        extraHurryCondition = condition;
    }

    /// Whether the storage engine keeps its rows in the heap.
    public boolean rowsInHeap() {
        return rowsInHeap;
    }

    /// Whether the member has not yet applied all that was committed before its start.
    public boolean isReplaying() {
        return replaying;
    }

    /// Called when the member has applied all that was committed before its start.
    public void onReplayFinished() {
        replaying = false;
    }

    /// Whether the replay after the start and its compactions have ended, so that the size of the
    /// data may raise an alarm. Later compactions do not count, as they may follow each other
    /// without a gap. Called on kvd-apply.
    public boolean isReplayAndCompactionDone() {
        if (replayedCompactions == null && !replaying) {
            replayedCompactions = store.compactions();
        }
        return replayedCompactions != null && replayedCompactions.isDone();
    }

    /// The heap limit and usage that this member reports to the others. While it has to catch up
    /// with their compactions, it reports only its limit, or they would refuse writes because of
    /// history that they have already removed.
    public ReportedProgram.Capacity reportedCapacity() {
        ReportedProgram.Capacity own = capacity.localCapacity();
        return replaying || store.compactionFirst()
                ? new ReportedProgram.Capacity(own.limitBytes(), 0, own.borrowedBytes()) : own;
    }

    /// Creates the proposal check that refuses data which does not fit, and then delegates to
    /// `next`.
    ///
    /// @param inFlight the proposals of this member
    /// @param alarmed whether the alarm `NOSPACE` is raised
    public ProposalCheck newProposalCheck(
            ProposalCheck next, ProposalRegistry inFlight, BooleanSupplier alarmed) {
        return new GrowthCheck(next, capacity, new HeapCost(rowsInHeap), inFlight::size,
                () -> memory.usedBytes(MemoryShare.PROPOSALS), alarmed);
    }

    /// Estimates the heap that the engine's rows take: one row for each key and for each revision
    /// that is not compacted. 0 if the engine keeps its rows elsewhere.
    private long engineBytes() {
        if (!rowsInHeap) {
            return 0;
        }
        ReadView view = store.view();
        return store.sizeBytes()
                + ROW_OVERHEAD_BYTES * (view.keyCount() + view.revision() - view.compactRevision());
    }
}
