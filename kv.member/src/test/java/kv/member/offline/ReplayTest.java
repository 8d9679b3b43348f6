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

class ReplayTest {

    private final List<EncodedEntry> entries = new ArrayList<>();
    private final StorageEngine engine = new OverlayEngine(new EmptyEngine());
    private int scans;
    private int mostRows;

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
        Replay replay = new Replay(engine, MvccOptions.defaults());
        assertFalse(replay.apply(entries, 1201));
        assertEquals(List.of(1201L, 2399L), List.of(replay.revision(), replay.index()));
        assertEquals(2399, engine.lastCommit().consistentIndex());
        assertTrue(replay.apply(entries.subList(2399, 3000), 1502));
        assertEquals(3000, replay.index());
    }

    @Test
    void collectedCompactionsLeaveTheRowsThatSingleOnesLeave() {
        SplittableRandom random = new SplittableRandom(1);
        StorageEngine single = new OverlayEngine(new EmptyEngine());
        Replay eager = new Replay(single, MvccOptions.defaults());
        for (int i = 0; i < 600; i++) {
            switch (random.nextInt(8)) {
                case 0 -> compact(eager.revision() - random.nextInt(3));
                case 1, 2 -> add(InternalRaftRequest.newBuilder().setDeleteRange(
                        DeleteRangeRequest.newBuilder().setKey(key(random.nextInt(20)))));
                default -> put(random.nextInt(20));
            }
            eager.apply(List.of(entries.getLast()), Long.MAX_VALUE);
            eager.finish();
        }
        Replay replay = new Replay(engine, MvccOptions.defaults());
        replay.apply(entries, Long.MAX_VALUE);
        replay.finish();
        assertTrue(rows(engine, Table.KEY).size() < 60);
        assertEquals(rows(single, Table.KEY), rows(engine, Table.KEY));
        assertEquals(rows(single, Table.META), rows(engine, Table.META));
    }

    @Test
    void historyDoesNotPileUp() {
        Replay replay = new Replay(engine, MvccOptions.defaults());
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
                new Class<?>[] {StorageEngine.class}, (_, method, arguments) -> {
                    if (method.getName().equals("commit")) {
                        mostRows = Math.max(mostRows, rows(engine, Table.KEY).size());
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
        new Replay(watched, MvccOptions.defaults().withBatchBytes(10_000))
                .apply(entries, Long.MAX_VALUE);
        assertTrue(mostRows > 0 && mostRows < 150, mostRows + " rows");
    }

    @Test
    void aGrowingStoreIsNotScannedForEachCompaction() {
        StorageEngine counted = (StorageEngine) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {StorageEngine.class}, (_, method, arguments) -> {
                    scans += method.getName().equals("scan") && arguments[0] == Table.KEY ? 1 : 0;
                    return method.invoke(engine, arguments);
                });
        for (int i = 1; i <= 20_000; i++) {
            put(i);
            if (i % 100 == 0) {
                compact(i);
            }
        }
        Replay replay = new Replay(counted, MvccOptions.defaults());
        replay.apply(entries, Long.MAX_VALUE);
        replay.finish();
        // Each pass scans the previous compact revision, so the 200 compactions would make 199.
        assertTrue(scans > 0 && scans < 20, scans + " scans");
    }

    /// The key index hardly grows, so only the bytes can tell that a compaction is due.
    @Test
    void largeValuesDoNotPileUpAndTheEngineIsSyncedToFreeThem() {
        ByteString value = ByteString.copyFrom(new byte[1 << 20]);
        List<Integer> rowsAtSync = new ArrayList<>();
        StorageEngine watched = (StorageEngine) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {StorageEngine.class}, (_, method, arguments) -> {
                    int[] rows = {0};
                    engine.scanSizes(Table.KEY, new byte[0], (_, _) -> ++rows[0] > 0);
                    mostRows = Math.max(mostRows, rows[0]);
                    return switch (method.getName()) {
                        case "sizes" -> new StorageEngine.Sizes(0, 0);
                        case "sync" -> rowsAtSync.add(rows[0]) ? engine.lastCommit() : null;
                        default -> method.invoke(engine, arguments);
                    };
                });
        Replay replay = new Replay(watched, MvccOptions.defaults());
        for (int i = 1; i <= 70; i++) {
            add(InternalRaftRequest.newBuilder()
                    .setPut(PutRequest.newBuilder().setKey(key(1)).setValue(value)));
            compact(i + 1);
            replay.apply(entries.subList(2 * i - 2, 2 * i), Long.MAX_VALUE);
        }
        assertTrue(mostRows <= 33, mostRows + " rows");
        assertEquals(List.of(1, 1), rowsAtSync);
    }

    @Test
    void aLeaseGetsTheMinimumOfTheMemberThatAppliedIt() {
        grant(1);
        grant(2);
        Replay replay = new Replay(engine, MvccOptions.defaults());
        replay.use(8, 1, ApplyRules.CURRENT);
        replay.apply(entries.subList(0, 1), Long.MAX_VALUE);
        replay.use(3, 1, ApplyRules.CURRENT);
        replay.apply(entries.subList(1, 2), Long.MAX_VALUE);
        assertEquals(8, LeaseRow.decode(engine.get(Table.LEASE, LeaseRow.key(1))).ttlSeconds());
        assertEquals(3, LeaseRow.decode(engine.get(Table.LEASE, LeaseRow.key(2))).ttlSeconds());
    }
}
