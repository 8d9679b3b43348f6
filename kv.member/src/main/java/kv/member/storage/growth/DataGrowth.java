package kv.member.storage.growth;

import java.util.Map;
import java.util.function.BooleanSupplier;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.consensus.command.ProposalCheck;
import kv.member.consensus.command.ProposalRegistry;
import kv.store.memory.MemberMemory;
import kv.store.memory.Share;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.ReadView;

/// Measures the heap that the stored data needs, and keeps it within the [DataRoom]. Any thread.
public final class DataGrowth {

    /// The objects of a row in an engine that keeps its rows in the heap.
    private static final long ROW_BYTES = 64;

    private final MvccStore store;
    private final boolean rowsInHeap;
    private final MemberMemory memory;
    private final DataRoom room;

    /// @param rowsInHeap whether the storage engine keeps its rows in the heap
    public DataGrowth(long selfId, String name, MvccStore store, boolean rowsInHeap,
            MemberMemory memory, MetricRegistry metrics) {
        this.store = store;
        this.rowsInHeap = rowsInHeap;
        this.memory = memory;
        room = new DataRoom(selfId, name, memory.plan(),
                () -> store.footprint().neededBytes() + engineBytes());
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
