package kv.daemon.damage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.Table;
import kv.daemon.ToolFixtures;
import kv.member.offline.StoppedMemberState;
import kv.store.engine.StateHash;
import kv.store.file.DiskFiles;
import kv.store.mvcc.Headers;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.StateSnapshot;
import kv.store.mvcc.WriteTxn;
import kv.store.rows.UnfinishedRevision;
import kv.store.schema.RevisionKey;
import kv.store.wal.WalDirectory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Crashes a store before each commit of a revision that is written in parts, and before each
/// commit with which the next start deletes these parts. Commits are atomic, so this covers all
/// states that a crash can leave.
class InterruptedRevisionTest {

    private static final MvccOptions WHOLE = MvccOptions.defaults().withValueCacheBytes(1 << 16);
    private static final MvccOptions IN_PARTS = WHOLE.withBatches(1, 1000, 3).withBatchBytes(1);
    private static final List<Consumer<WriteTxn>> LOG = List.of(
            txn -> txn.leaseGrant(1, 60),
            txn -> List.of("a", "b", "c", "d", "e").forEach(key -> put(txn, key, 1)),
            txn -> txn.leaseGrant(2, 60),
            txn -> put(txn, "f", 2),
            txn -> {
                txn.putRow(Table.CLUSTER, new byte[] {1}, new byte[] {2});
                txn.leaseRevoke(1);
            });

    @TempDir
    private Path temp;
    /// The state after each number of entries, if no revision has parts.
    private final List<List<Object>> expected = new ArrayList<>();

    private static final class Crash extends RuntimeException {

        private static final long serialVersionUID = 1;
    }

    private static void put(WriteTxn txn, String key, long lease) {
        txn.put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).setLease(lease)
                .build());
    }

    @ParameterizedTest
    @ValueSource(strings = {"rocksdb", "mapdb", "heap"})
    void aStartFindsWholeEntriesAndContinues(String name) throws IOException {
        recordExpected();
        int unfinished = 0;
        boolean crashed = true;
        for (int commits = 0; crashed; commits++) {
            Path directory = Files.createDirectory(temp.resolve(name + commits));
            StorageEngine engine = open(name, directory);
            crashed = crashes(engine, commits);
            if (!name.equals("heap")) {
                engine.close();
                engine = open(name, directory);
            }
            unfinished += UnfinishedRevision.isIn(engine) ? 1 : 0;
            recover(engine);
            engine.close();
        }
        assertEquals(8, unfinished);
    }

    private void recordExpected() {
        try (StorageEngine engine = open("heap", temp)) {
            MvccStore store = MvccStore.open(engine, WHOLE, Headers.REVISION_ONLY);
            for (int entries = 0; entries <= LOG.size(); entries++) {
                apply(store, entries);
                expected.add(state(store));
            }
        }
    }

    /// Restarts the store repeatedly, and allows one more commit before each crash.
    private void recover(StorageEngine engine) {
        int commits = 0;
        do {
            MvccStore store = MvccStore.open(engine, IN_PARTS, Headers.REVISION_ONLY);
            List<Object> whole = expected.get((int) store.appliedIndex());
            assertEquals(whole, state(store));
            assertEquals(whole.getFirst(), StateHash.hash(StoppedMemberState.read(engine,
                    new WalDirectory(DiskFiles.INSTANCE, temp.resolve("no-log"), 1 << 20), false)
                    .rows()));
            assertEquals(UnfinishedRevision.isIn(engine), refusedByEarlierReleases(engine));
        } while (crashes(engine, ++commits));
        assertFalse(UnfinishedRevision.isIn(engine));
        assertEquals(expected.getLast().getFirst(), StateHash.hash(engine));
    }

    private static boolean refusedByEarlierReleases(StorageEngine engine) {
        List<byte[]> keys = new ArrayList<>();
        engine.scan(Table.KEY, new byte[0], null, (key, _) -> keys.add(key));
        return !keys.stream().allMatch(RevisionKey::valid);
    }

    /// Applies the rest of the log, crashes after the given number of commits, and returns whether
    /// it has crashed.
    private static boolean crashes(StorageEngine engine, int commits) {
        AtomicInteger left = new AtomicInteger(commits);
        StorageEngine crashing = (StorageEngine) Proxy.newProxyInstance(
                StorageEngine.class.getClassLoader(), new Class<?>[] {StorageEngine.class},
                (_, method, arguments) -> {
                    if (method.getName().equals("commit") && left.getAndDecrement() == 0) {
                        throw new Crash();
                    }
                    return method.invoke(engine, arguments);
                });
        try {
            apply(MvccStore.open(crashing, IN_PARTS, Headers.REVISION_ONLY), LOG.size());
            return false;
        } catch (Crash crash) {
            assertTrue(commits < 100, "no progress");
            return true;
        }
    }

    /// Applies entries in one turn, so that a part also has the changes of earlier entries.
    private static void apply(MvccStore store, int lastIndex) {
        for (int index = (int) store.appliedIndex() + 1; index <= lastIndex; index++) {
            WriteTxn txn = store.begin(index, 1);
            LOG.get(index - 1).accept(txn);
            txn.end();
        }
        store.publish();
    }

    private static List<Object> state(MvccStore store) {
        CompletableFuture<StateSnapshot> taken = new CompletableFuture<>();
        store.orderSnapshot(taken::complete);
        store.committer().finishBatches(LOG::size);
        try (StateSnapshot snapshot = taken.join()) {
            return List.of(snapshot.hash(), snapshot.hashKv(0), store.view().keyCount(),
                    store.lessor().count(), store.lessor().keys(1).size());
        }
    }

    private static StorageEngine open(String name, Path directory) {
        return ToolFixtures.engine(name).open(directory, StorageOptions.small());
    }
}
