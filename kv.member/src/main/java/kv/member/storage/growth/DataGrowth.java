package kv.member.storage.growth;

import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.cluster.version.Program;
import kv.member.consensus.command.ProposalCheck;
import kv.member.consensus.command.ProposalRegistry;
import kv.store.memory.MemberMemory;
import kv.store.memory.Share;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.ReadView;

/// Measures the heap that the stored data needs, and keeps it within the [DataRoom]. Any thread.
///
/// Admission holds only at the pace of the proposer, which may have finished a compaction before it
/// admitted the next write. So compactions come first while this member replays entries after its
/// start, and while its data needs more than its share.
public final class DataGrowth {

    /// The objects of a row in an engine that keeps its rows in the heap.
    private static final long ROW_BYTES = 64;

    private final MvccStore store;
    private final boolean rowsInHeap;
    private final MemberMemory memory;
    private final DataRoom room;
    private volatile boolean replaying = true;
    private volatile BooleanSupplier urgent = () -> false;
    /// The compactions that the first write after the replay has found; null until then.
    private Future<Void> replayedCompactions;

    /// @param rowsInHeap whether the storage engine keeps its rows in the heap
    public DataGrowth(long selfId, String name, MvccStore store, boolean rowsInHeap,
            MemberMemory memory, MetricRegistry metrics) {
        this.store = store;
        this.rowsInHeap = rowsInHeap;
        this.memory = memory;
        room = new DataRoom(selfId, name, memory.plan(),
                () -> store.footprint().neededBytes() + engineBytes());
        long shareBytes = memory.bytes(Share.DATA);
        store.hurryCompactionsWhile(
                () -> replaying || room.neededBytes() > shareBytes || urgent.getAsBoolean());
        memory.measure(Share.DATA, () -> store.footprint().usedBytes() + engineBytes());
        metrics.gauge("kvd_data_needed_bytes",
                "The heap that the stored data needs, including the room to delete it.",
                Map.of(), room::neededBytes);
        metrics.gauge("kvd_data_limit_bytes",
                "The needed heap at which growth is refused, for the member with the least room.",
                Map.of(), room::limitBytes);
    }

    /// How far the data may grow.
    public DataRoom room() {
        return room;
    }

    /// Sets one more condition under which compactions come first. It is asked on any thread.
    public void hurryAlsoWhile(BooleanSupplier condition) {
        urgent = condition;
    }

    /// Whether the storage engine keeps its rows in the heap.
    public boolean rowsInHeap() {
        return rowsInHeap;
    }

    /// Whether the member has not yet applied all that was committed before its start.
    public boolean replaying() {
        return replaying;
    }

    /// Called when the member has applied all that was committed before its start.
    public void replayed() {
        replaying = false;
    }

    /// Whether the size of the data is a reason to act, because the replay and its compactions have
    /// ended. Later compactions do not count, as they may follow each other without a gap. Called
    /// on kvd-apply.
    public boolean settled() {
        if (replayedCompactions == null && !replaying) {
            replayedCompactions = store.compactions();
        }
        return replayedCompactions != null && replayedCompactions.isDone();
    }

    /// What this member tells the others. While it has to catch up with their compactions, it tells
    /// only its limit, or they would refuse writes for history that they have already removed.
    public Program.Room report() {
        Program.Room own = room.report();
        return replaying || store.compactionFirst() ? new Program.Room(own.limitBytes(), 0) : own;
    }

    /// Creates the check of proposals that refuses growth, and then asks `next`.
    ///
    /// @param inFlight the proposals of this member
    /// @param alarmed whether the alarm `NOSPACE` is raised
    public ProposalCheck check(
            ProposalCheck next, ProposalRegistry inFlight, BooleanSupplier alarmed) {
        return new GrowthCheck(next, room, new HeapCost(rowsInHeap), inFlight::size,
                () -> memory.usedBytes(Share.PROPOSALS), store.lessor()::count, alarmed);
    }

    /// Estimates a row for each key and for each revision that is not compacted.
    private long engineBytes() {
        if (!rowsInHeap) {
            return 0;
        }
        ReadView view = store.view();
        return store.sizeBytes()
                + ROW_BYTES * (view.keyCount() + view.revision() - view.compactRevision());
    }
}
