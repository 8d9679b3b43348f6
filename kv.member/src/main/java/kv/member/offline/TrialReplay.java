package kv.member.offline;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import kv.api.spi.storage.EmptyEngine;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.bolt.BoltFile;
import kv.store.bolt.EngineLoader;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.StateSnapshot;
import kv.store.wal.EncodedEntry;

/// Applies entries in memory, to see whether they lead to the data of an engine. Used once.
public final class TrialReplay {

    private final OverlayEngine rows;

    /// Creates a replay that starts without data, before entry 1.
    public TrialReplay() {
        rows = new OverlayEngine(new EmptyEngine());
    }

    /// Creates a replay that starts from the content of a database file, which must stay open.
    public TrialReplay(BoltFile database, EngineLoader.Contents contents) {
        rows = new OverlayEngine(database, contents);
    }

    /// Whether applying the entries gives the same keys, leases and auth revision as `engine` has.
    ///
    /// @throws kv.raft.model.InvariantError if this version cannot apply one of them
    public boolean leadsTo(StorageReads engine, List<EncodedEntry> entries) {
        MemoryPlan process = MemoryPlan.ofProcess();
        // One processor, because only one thread at a time may read a database file.
        var plan = new MemoryPlan(process.totalBytes(), process.heapBytes(), 1);
        EngineReplay.runOnLargeStack(() -> {
            new LogReplay(rows, MvccOptions.defaults(new MemberMemory(plan))).apply(entries);
            return null;
        });
        return summary(rows).equals(summary(engine));
    }

    /// Summarizes a state for comparison, without what depends on a member's settings, such as the
    /// TTL of a lease.
    private static List<Object> summary(StorageReads state) {
        List<Object> parts = new ArrayList<>(List.of(StateSnapshot.hashKv(state, 0)));
        state.scan(Table.LEASE, new byte[0], null,
                (id, value) -> parts.add(ByteString.copyFrom(id)));
        state.scan(Table.AUTH, new byte[0], null,
                (key, row) -> parts.add(ByteString.copyFrom(row)));
        return parts;
    }
}
