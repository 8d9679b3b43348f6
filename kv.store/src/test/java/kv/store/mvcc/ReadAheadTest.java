package kv.store.mvcc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.spi.storage.StorageEngine;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.range.RangeChunks;
import kv.store.range.RangeParts;
import kv.store.range.ReadBudget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which reads let the engine read ahead.
class ReadAheadTest {

    private static final RangeRequest ALL = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("0")).setRangeEnd(ByteString.copyFromUtf8("a")).build();

    private final List<Long> listBytes = new ArrayList<>();
    private final HeapEngine engine = new HeapEngine(HeapState.EMPTY);
    private final MvccStore store = MvccStore.open((StorageEngine) Proxy.newProxyInstance(
            StorageEngine.class.getClassLoader(), new Class<?>[] {StorageEngine.class},
            (proxy, method, arguments) -> {
                if (method.getName().equals("readAhead")) {
                    listBytes.add((Long) arguments[0]);
                }
                return method.invoke(engine, arguments);
            }), MvccOptions.defaults(), Headers.REVISION_ONLY);

    private void store(int largeCount, int smallCount) {
        WriteTxn txn = store.begin(1, 1);
        for (int i = 0; i < largeCount + smallCount; i++) {
            txn.put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("" + (1_000 + i)))
                    .setValue(ByteString.copyFrom(new byte[i < largeCount ? 20_000 : 1])).build());
        }
        txn.end();
        store.publish();
    }

    private void stream() {
        RangeChunks chunks = store.view().rangeStream(ALL, 1 << 20);
        while (!chunks.done()) {
            chunks.next(1 << 20, ReadBudget.UNLIMITED);
        }
    }

    @Test
    void aListInPartsAndALongStreamDoButNotARangeThatIsReadAtOnce() {
        store(250, 0);
        store.view().range(ALL);
        assertEquals(List.of(), listBytes);

        try (var parts = (RangeParts) store.view().answer(ALL, 0, ReadBudget.UNLIMITED)) {
            parts.rows(1 << 20, ReadBudget.UNLIMITED);
            assertEquals(List.of(parts.rowBytes()), listBytes);
        }
        listBytes.clear();
        stream();
        assertEquals(5_000_000, listBytes.getFirst(), 50_000);
    }

    @Test
    void aSmallStreamThatBeginsWithLargeValuesDoesNot() {
        store(70, 2_000);
        stream();
        assertEquals(List.of(), listBytes);
    }

    @ParameterizedTest
    @CsvSource({"100, 2000000", "250, 10000000"})
    void onlyALargePageStandsForTheWholeRange(int limit, long bytes) {
        store(500, 0);
        try (var page = (RangeParts) store.view().answer(
                ALL.toBuilder().setLimit(limit).build(), 0, ReadBudget.UNLIMITED)) {
            page.rows(1 << 20, ReadBudget.UNLIMITED);
        }
        assertEquals(bytes, listBytes.getFirst(), 50_000);
    }
}
