package kv.store.mvcc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.Random;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.spi.storage.Table;
import kv.store.bolt.BoltStream;
import kv.store.schema.MemberRow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Compares the estimated size of a snapshot with the size of the file.
class SnapshotSizeTest {

    private final LiveStore live = new LiveStore();
    private final Random random = new Random(1);

    private void put(int count, int keyCount, int maxValueBytes) {
        for (int i = 0; i < count; i++) {
            PutRequest put = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("k" + random.nextInt(keyCount)))
                    .setValue(ByteString.copyFrom(new byte[random.nextInt(maxValueBytes + 1)]))
                    .build();
            live.apply(txn -> txn.put(put));
        }
    }

    private void compact(long revision) {
        live.apply(txn -> txn.compact(revision));
    }

    private void assertClose(String when) {
        live.settle();
        while (live.store().countSnapshotSlice()) {
            assertTrue(Double.isNaN(live.store().snapshotBytes()));
        }
        try (StateSnapshot state = live.snapshot()) {
            double actual = BoltStream.of(state.rows(), () -> false).orElseThrow().sizeBytes();
            assertEquals(actual, live.store().snapshotBytes(), actual / 10 + 8_192, when);
        }
    }

    private void assertCloseAcrossStarts(String when, Path folder) {
        assertClose(when);
        live.restart(folder);
        assertClose(when + ", with the saved index");
        live.crash();
        assertClose(when + ", with a rebuilt index");
    }

    @ParameterizedTest
    @CsvSource({"20000, 20000, 0", "8000, 50, 100", "2000, 500, 5000", "100, 40, 200000"})
    void followsWritesCompactionsAndStarts(
            int count, int keyCount, int maxValueBytes, @TempDir Path folder) {
        assertCloseAcrossStarts("empty", folder);
        put(count, keyCount, maxValueBytes);
        assertCloseAcrossStarts("with all history", folder);

        compact(live.view().revision() * 3 / 4);
        put(count / 2, keyCount, maxValueBytes);
        assertCloseAcrossStarts("after writes during a compaction", folder);

        compact(live.view().revision());
        live.restart(folder);
        assertCloseAcrossStarts("after a resumed compaction", folder);

        live.apply(txn -> txn.deleteRange(DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k")).setRangeEnd(ByteString.copyFromUtf8("l"))
                .build()));
        compact(live.view().revision());
        assertCloseAcrossStarts("with only tombstones", folder);
    }

    @Test
    void countsLeases() {
        for (long id = 1; id <= 5_000; id++) {
            long large = Long.MAX_VALUE - id;
            live.apply(txn -> txn.leaseGrant(large, 600));
        }
        assertClose("with leases");
    }

    @Test
    void countsManyShortRowsOfTheSmallTables() {
        live.apply(txn -> {
            for (int id = 0; id < 2_000; id++) {
                txn.putRow(Table.MEMBERS_REMOVED, MemberRow.key(id), MemberRow.removed());
            }
            return 0;
        });
        assertClose("with removed members");
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void countsALargeIndexWhileItChanges(boolean compacts) {
        put(80_000, 80_000, 0);
        live.settle();
        live.crash();
        assertTrue(live.store().countSnapshotSlice());

        put(40_000, 80_000, 0);
        if (compacts) {
            compact(live.view().revision());
        }
        assertClose("after the count");
    }
}
