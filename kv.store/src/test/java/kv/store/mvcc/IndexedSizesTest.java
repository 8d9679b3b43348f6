package kv.store.mvcc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import java.util.Random;
import java.util.stream.IntStream;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.StorageSnapshot;
import kv.store.bolt.BoltStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Snapshot files whose sizes come from the key index.
class IndexedSizesTest {

    private final LiveStore live = new LiveStore();

    private static byte[] file(StorageReads rows) {
        BoltStream stream = BoltStream.of(rows, () -> false).orElseThrow();
        byte[] bytes = new byte[(int) stream.sizeBytes()];
        stream.read(bytes, 0, bytes.length);
        return bytes;
    }

    private static byte[] fileWithIndexedSizes(StateSnapshot snapshot) {
        try (StorageSnapshot rows = snapshot.rowsForFile()) {
            return file(rows);
        }
    }

    private void changeRandomly(Random random) {
        live.apply(txn -> {
            for (int i = random.nextInt(3); i >= 0; i--) {
                ByteString key = ByteString.copyFromUtf8("k".repeat(1 + random.nextInt(30)));
                if (random.nextInt(3) == 0) {
                    txn.deleteRange(DeleteRangeRequest.newBuilder().setKey(key).build());
                } else {
                    txn.put(PutRequest.newBuilder().setKey(key)
                            .setValue(ByteString.copyFrom(new byte[random.nextInt(999)])).build());
                }
            }
            return txn;
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void theFileHasTheSameBytes(int seed) {
        var random = new Random(seed);
        for (int round = 0; round < 40; round++) {
            long before = live.view().revision();
            IntStream.range(0, 30).forEach(i -> changeRandomly(random));
            if (random.nextBoolean()) {
                long revision = random.nextLong(before, live.view().revision()) + 1;
                live.apply(txn -> txn.compact(revision));
            }
            if (random.nextInt(4) > 0) {
                live.settle();
            }
            if (random.nextInt(4) == 0) {
                live.crash();
            }
            StateSnapshot snapshot = live.snapshot();
            changeRandomly(random);
            assertArrayEquals(file(snapshot.rows()), fileWithIndexedSizes(snapshot));
        }
    }

    /// Runs a first and a second pass over rows that differ from the live store's index.
    private byte[] fileOf(IndexedSizes sizes, StorageSnapshot rows) {
        ReadView view = live.view();
        view.reads().pins().pin(view.compactRevision());
        var state = new StateSnapshot(new StateSnapshot.Position(1, 1, view.revision(),
                view.compactRevision()), null, view.reads().pins(), rows, null, sizes);
        try (StorageSnapshot indexed = sizes.over(state, view.reads()::index)) {
            return file(indexed);
        }
    }

    private static StorageSnapshot rowsAfter(int changeCount) {
        var other = new IndexedSizesTest();
        var random = new Random(1);
        IntStream.range(0, changeCount).forEach(i -> other.changeRandomly(random));
        return other.live.snapshot().rows();
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 30})
    void rowsThatContradictTheIndexFailOnlyOneSnapshot(int storedChangeCount) {
        var random = new Random(1);
        IntStream.range(0, 20).forEach(i -> changeRandomly(random));
        var sizes = new IndexedSizes(1 << 20);

        assertEquals(StatusCode.UNAVAILABLE, assertThrows(KvException.class,
                () -> fileOf(sizes, rowsAfter(storedChangeCount))).status());
        assertArrayEquals(
                file(rowsAfter(storedChangeCount)), fileOf(sizes, rowsAfter(storedChangeCount)));
    }

    /// The index has other rows, so its sizes would fail.
    @Test
    void withoutMemoryTheEngineIsReadTwice() {
        changeRandomly(new Random(2));
        changeRandomly(new Random(3));
        assertArrayEquals(file(rowsAfter(30)), fileOf(new IndexedSizes(1), rowsAfter(30)));
    }
}
