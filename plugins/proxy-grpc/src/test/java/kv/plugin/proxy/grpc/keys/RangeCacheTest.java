package kv.plugin.proxy.grpc.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.spi.metrics.MetricRegistry;
import kv.plugin.proxy.grpc.member.Caller;
import org.junit.jupiter.api.Test;

class RangeCacheTest {

    private static final Caller NOBODY = new Caller(Map.of());
    private static final RangeResponse RESPONSE = RangeResponse.newBuilder().setCount(1).build();

    private final AtomicLong now = new AtomicLong();
    private final RangeCache cache = new RangeCache(now::get, MetricRegistry.none());

    private static RangeRequest read(String key, String end) {
        return RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key))
                .setRangeEnd(ByteString.copyFromUtf8(end)).build();
    }

    private void forget(String key, String end) {
        cache.forget(new KeyRange(ByteString.copyFromUtf8(key), ByteString.copyFromUtf8(end)));
    }

    @Test
    void findsTheSameReadForASecond() {
        cache.add(NOBODY, read("a", ""), RESPONSE);
        assertEquals(Optional.of(RESPONSE), cache.find(NOBODY, read("a", "")));
        assertEquals(Optional.empty(), cache.find(NOBODY, read("a", "b")));
        now.addAndGet(TimeUnit.SECONDS.toNanos(1));
        assertEquals(Optional.empty(), cache.find(NOBODY, read("a", "")));
    }

    @Test
    void countsTheSizeOfRequests() {
        String longKey = "k".repeat(1 << 20);
        for (int key = 0; key < 64; key++) {
            cache.add(NOBODY, read(longKey + key, ""), RESPONSE);
        }
        assertEquals(Optional.empty(), cache.find(NOBODY, read(longKey + 0, "")));
        assertEquals(Optional.of(RESPONSE), cache.find(NOBODY, read(longKey + 1, "")));
    }

    @Test
    void limitsTheNumberAndTheSizeOfResponses() {
        for (int key = 0; key <= 2_048; key++) {
            cache.add(NOBODY, read("k" + key, ""), RESPONSE);
        }
        assertEquals(Optional.empty(), cache.find(NOBODY, read("k0", "")));
        assertEquals(Optional.of(RESPONSE), cache.find(NOBODY, read("k1", "")));

        RangeResponse large = RangeResponse.newBuilder().addKvs(
                KeyValue.newBuilder().setValue(ByteString.copyFrom(new byte[1 << 20]))).build();
        for (int key = 0; key < 64; key++) {
            cache.add(NOBODY, read("large" + key, ""), large);
        }
        assertEquals(Optional.empty(), cache.find(NOBODY, read("large0", "")));
        assertTrue(cache.find(NOBODY, read("large1", "")).isPresent());
    }

    @Test
    void keepsClientsWithOtherRightsApart() {
        cache.add(new Caller(Map.of("token", "root")), read("a", ""), RESPONSE);
        assertEquals(Optional.empty(), cache.find(NOBODY, read("a", "")));
    }

    @Test
    void aWriteRemovesTheReadsOfItsKeys() {
        cache.add(NOBODY, read("b", ""), RESPONSE);
        cache.add(NOBODY, read("a", "c"), RESPONSE);
        cache.add(NOBODY, read("a", "\0"), RESPONSE);
        cache.add(NOBODY, read("c", ""), RESPONSE);
        forget("b", "");
        assertEquals(Optional.empty(), cache.find(NOBODY, read("b", "")));
        assertEquals(Optional.empty(), cache.find(NOBODY, read("a", "c")));
        assertEquals(Optional.empty(), cache.find(NOBODY, read("a", "\0")));
        assertEquals(Optional.of(RESPONSE), cache.find(NOBODY, read("c", "")));
        forget("b", "c");
        assertEquals(Optional.of(RESPONSE), cache.find(NOBODY, read("c", "")));
        forget("a", "\0");
        assertEquals(Optional.empty(), cache.find(NOBODY, read("c", "")));
    }
}
