package kv.client.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.ClientCall;
import kv.client.access.ReadableKeys;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Reads many small values that are followed by large ones.
class BoundedReadsTest {

    private static final int SMALL_COUNT = 700;
    private static final int LARGE_COUNT = 40;
    private static final ByteString PREFIX = ByteString.copyFromUtf8("/");

    private final MemoryKeys store = new MemoryKeys();
    private final KeySpace keys = new MeteredKeys(Integer.MAX_VALUE);
    private int largestResponseBytes;

    /// Rejects large responses, as a client's protocol does.
    private final class MeteredKeys implements KeySpace {
        private final int maxBytes;

        MeteredKeys(int maxBytes) {
            this.maxBytes = maxBytes;
        }

        @Override
        public KeySpace withMaxResponseBytes(int bytes) {
            return new MeteredKeys(bytes);
        }

        @Override
        public RangeResponse range(RangeRequest request) {
            return receive(store.range(request));
        }

        @Override
        public TxnResponse txn(TxnRequest request) {
            return receive(store.txn(request));
        }

        private <M extends MessageLite> M receive(M response) {
            if (response.getSerializedSize() > maxBytes) {
                throw new KvException(StatusCode.RESOURCE_EXHAUSTED, "too large");
            }
            largestResponseBytes = Math.max(largestResponseBytes, response.getSerializedSize());
            return response;
        }
    }

    @BeforeEach
    void fill() {
        store.put(IntStream.range(0, SMALL_COUNT).mapToObj(i -> "/a" + i + "=x")
                .toArray(String[]::new));
        for (int i = 0; i < LARGE_COUNT; i++) {
            store.put("/b" + i + "=" + "x".repeat(500_000));
        }
    }

    private void assertReadAllWithinBound(long keyCount) {
        assertEquals(SMALL_COUNT + LARGE_COUNT, keyCount);
        assertTrue(largestResponseBytes <= BoundedReads.MAX_RESPONSE_BYTES);
    }

    @Test
    void pagesOfARangeAreBounded() {
        List<KeyValue> found = new ArrayList<>();
        new PagedRange(keys, PREFIX, 0).forEachRemaining(found::add);
        assertReadAllWithinBound(found.size());
    }

    @Test
    void pagesOfASearchInPermittedKeysAreBounded() {
        KeyRange range = KeyRange.prefix(PREFIX);
        var search = new KeySearch(ReadableKeys.narrowedTo(keys, List.of(range)),
                range.request().build(),
                SearchText.matcher(ByteString.copyFromUtf8("x"), false, false), key -> false);
        int foundCount = 0;
        while (search.hasMore()) {
            foundCount += search.next(Integer.MAX_VALUE).size();
        }
        assertReadAllWithinBound(foundCount);
    }

    @Test
    void namedKeysArriveInTheirOrder() {
        List<ByteString> names = new ArrayList<>();
        List<KeyValue> expected = new ArrayList<>();
        for (int i = LARGE_COUNT; i >= 0; i--) {
            names.add(ByteString.copyFromUtf8("/b" + i));
            expected.add(store.get("/b" + i));
        }
        List<KeyValue> found = new ArrayList<>();
        BoundedReads.each(keys, names, found::add);
        assertTrue(expected.equals(found));
        assertTrue(largestResponseBytes <= BoundedReads.MAX_RESPONSE_BYTES);
    }

    @Test
    void aSingleValueMayExceedTheBound() {
        store.put("/=" + "x".repeat(BoundedReads.MAX_RESPONSE_BYTES));
        assertEquals(PREFIX, new PagedRange(keys, PREFIX, 0).next().getKey());
    }

    @Test
    void theRefusalOfASingleKeyIsPassedOn() {
        store.put("/=" + "x".repeat(BoundedReads.MAX_RESPONSE_BYTES));
        assertThrows(KvException.class, () -> new PagedRange(new MeteredKeys(1), PREFIX, 0));
    }

    @Test
    void cancellingACallCancelsItsBoundedForm() {
        ClientCall call = ClientCall.unlimited();
        ClientCall bounded = call.withMaxResponseBytes(1);
        call.cancel();
        assertTrue(bounded.cancelled());
    }
}
