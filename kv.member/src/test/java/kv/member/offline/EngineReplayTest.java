package kv.member.offline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.spi.storage.EmptyEngine;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.member.cluster.version.ApplyRules;
import kv.store.mvcc.MvccOptions;
import kv.store.schema.LeaseRow;
import kv.store.wal.EncodedEntry;
import org.junit.jupiter.api.Test;

class EngineReplayTest {

    private final List<EncodedEntry> entries = new ArrayList<>();
    private final StorageEngine engine = new OverlayEngine(new EmptyEngine());
    private int scanCount;
    private int maxRowCount;

    private void add(InternalRaftRequest.Builder command) {
        entries.add(EncodedEntry.of(entries.size() + 1, 1, 0, command.build().toByteArray()));
    }

    private void put(int key) {
        add(InternalRaftRequest.newBuilder().setPut(PutRequest.newBuilder().setKey(key(key))));
    }

    private void compact(long revision) {
        add(InternalRaftRequest.newBuilder()
                .setCompaction(CompactionRequest.newBuilder().setRevision(revision)));
    }

    private void grant(long id) {
        add(InternalRaftRequest.newBuilder()
                .setLeaseGrant(LeaseGrantRequest.newBuilder().setID(id).setTTL(1)));
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8("key-" + number);
    }

    private static List<String> rows(StorageEngine engine, Table table) {
        List<String> rows = new ArrayList<>();
        engine.scan(table, new byte[0], null, (key, value) ->
                rows.add(HexFormat.of().formatHex(key) + " " + HexFormat.of().formatHex(value)));
        return rows;
    }

    @Test
    void stopsAtTheEntryThatMakesARevision() {
        for (int i = 1; i <= 1500; i++) {
            put(i);
            grant(i);
        }
        EngineReplay replay = new EngineReplay(engine, MvccOptions.defaults());
        assertFalse(replay.apply(entries, 1201));
        assertEquals(List.of(1201L, 2399L), List.of(replay.revision(), replay.appliedIndex()));
        assertEquals(2399, engine.lastCommit().consistentIndex());
        assertTrue(replay.apply(entries.subList(2399, 3000), 1502));
        assertEquals(3000, replay.appliedIndex());
    }

    @Test
    void collectedCompactionsLeaveTheRowsThatSingleOnesLeave() {
        SplittableRandom random = new SplittableRandom(1);
        StorageEngine single = new OverlayEngine(new EmptyEngine());
        EngineReplay eager = new EngineReplay(single, MvccOptions.defaults());
        for (int i = 0; i < 600; i++) {
            switch (random.nextInt(8)) {
                case 0 -> compact(eager.revision() - random.nextInt(3));
                case 1, 2 -> add(InternalRaftRequest.newBuilder().setDeleteRange(
                        DeleteRangeRequest.newBuilder().setKey(key(random.nextInt(20)))));
                default -> put(random.nextInt(20));
            }
            eager.apply(List.of(entries.getLast()), Long.MAX_VALUE);
            eager.runPendingCompactions();
        }
        EngineReplay replay = new EngineReplay(engine, MvccOptions.defaults());
        replay.apply(entries, Long.MAX_VALUE);
        replay.runPendingCompactions();
        assertTrue(rows(engine, Table.KEY).size() < 60);
        assertEquals(rows(single, Table.KEY), rows(engine, Table.KEY));
        assertEquals(rows(single, Table.META), rows(engine, Table.META));
    }

    @Test
    void historyDoesNotPileUp() {
        EngineReplay replay = new EngineReplay(engine, MvccOptions.defaults());
        for (int i = 1; i <= 20_000; i++) {
            put(i % 100);
            if (i % 500 == 0) {
                compact(i);
            }
        }
        replay.apply(entries, Long.MAX_VALUE);
        assertTrue(rows(engine, Table.KEY).size() < 5000);
    }

    @Test
    void historyDoesNotPileUpWithinFewLargeEntries() {
        StorageEngine watched = (StorageEngine) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {StorageEngine.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("commit")) {
                        maxRowCount = Math.max(maxRowCount, rows(engine, Table.KEY).size());
                    }
                    return method.invoke(engine, arguments);
                });
        for (int i = 1; i <= 150; i++) {
            ByteString key = key(i).concat(ByteString.copyFrom(new byte[1000]));
            add(InternalRaftRequest.newBuilder().setPut(PutRequest.newBuilder().setKey(key)));
            add(InternalRaftRequest.newBuilder()
                    .setDeleteRange(DeleteRangeRequest.newBuilder().setKey(key)));
            if (i % 10 == 0) {
                compact(2 * i + 1);
            }
        }
        new EngineReplay(watched, MvccOptions.defaults().withBatchBytes(10_000))
                .apply(entries, Long.MAX_VALUE);
        assertTrue(maxRowCount > 0 && maxRowCount < 150, maxRowCount + " rows");
    }

    @Test
    void aGrowingStoreIsNotScannedForEachCompaction() {
        StorageEngine counted = (StorageEngine) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {StorageEngine.class}, (proxy, method, arguments) -> {
                    scanCount +=
                            method.getName().equals("scan") && arguments[0] == Table.KEY ? 1 : 0;
                    return method.invoke(engine, arguments);
                });
        for (int i = 1; i <= 20_000; i++) {
            put(i);
            if (i % 100 == 0) {
                compact(i);
            }
        }
        EngineReplay replay = new EngineReplay(counted, MvccOptions.defaults());
        replay.apply(entries, Long.MAX_VALUE);
        replay.runPendingCompactions();
        // Each pass scans the previous compact revision, so the 200 compactions would make 199.
        assertTrue(scanCount > 0 && scanCount < 20, scanCount + " scans");
    }

    /// The key index hardly grows, so only the bytes can tell that a compaction is due.
    @Test
    void largeValuesDoNotPileUpAndTheEngineIsSyncedToFreeThem() {
        ByteString value = ByteString.copyFrom(new byte[1 << 20]);
        List<Integer> rowsAtSync = new ArrayList<>();
        StorageEngine watched = (StorageEngine) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {StorageEngine.class}, (proxy, method, arguments) -> {
                    int[] rows = {0};
                    engine.scanSizes(Table.KEY, new byte[0], (key, valueSize) -> ++rows[0] > 0);
                    maxRowCount = Math.max(maxRowCount, rows[0]);
                    return switch (method.getName()) {
                        case "sizes" -> new StorageEngine.Sizes(0, 0);
                        case "sync" -> rowsAtSync.add(rows[0]) ? engine.lastCommit() : null;
                        default -> method.invoke(engine, arguments);
                    };
                });
        EngineReplay replay = new EngineReplay(watched, MvccOptions.defaults());
        for (int i = 1; i <= 70; i++) {
            add(InternalRaftRequest.newBuilder()
                    .setPut(PutRequest.newBuilder().setKey(key(1)).setValue(value)));
            compact(i + 1);
            replay.apply(entries.subList(2 * i - 2, 2 * i), Long.MAX_VALUE);
        }
        assertTrue(maxRowCount <= 33, maxRowCount + " rows");
        assertEquals(List.of(1, 1), rowsAtSync);
    }

    @Test
    void aLeaseGetsTheMinimumOfTheMemberThatAppliedIt() {
        grant(1);
        grant(2);
        EngineReplay replay = new EngineReplay(engine, MvccOptions.defaults());
        replay.useSettings(8, 1, ApplyRules.CURRENT);
        replay.apply(entries.subList(0, 1), Long.MAX_VALUE);
        replay.useSettings(3, 1, ApplyRules.CURRENT);
        replay.apply(entries.subList(1, 2), Long.MAX_VALUE);
        assertEquals(8, LeaseRow.decode(engine.get(Table.LEASE, LeaseRow.key(1))).ttlSeconds());
        assertEquals(3, LeaseRow.decode(engine.get(Table.LEASE, LeaseRow.key(2))).ttlSeconds());
    }
}
