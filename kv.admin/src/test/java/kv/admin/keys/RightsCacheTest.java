package kv.admin.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.client.keys.KeyRange;
import org.junit.jupiter.api.Test;

class RightsCacheTest {

    private static final List<KeyRange> OLD = List.of(KeyRange.key(ByteString.copyFromUtf8("a")));
    private static final List<KeyRange> NEW = List.of(KeyRange.key(ByteString.copyFromUtf8("b")));

    private long nowNs;
    private final RightsCache cache = new RightsCache(() -> nowNs);

    private List<KeyRange> rangesOf(String user, List<KeyRange> inCluster) {
        return cache.read(user, () -> inCluster, ranges -> ranges);
    }

    @Test
    void remembersTheRangesOfEachUserForAMinute() {
        rangesOf("ann", OLD);
        nowNs = TimeUnit.SECONDS.toNanos(59);
        assertEquals(OLD, rangesOf("ann", NEW));
        assertEquals(NEW, rangesOf("bob", NEW));
        nowNs = TimeUnit.SECONDS.toNanos(60);
        assertEquals(NEW, rangesOf("ann", NEW));
    }

    @Test
    void asksAgainWhenTheClusterDeniesARead() {
        rangesOf("ann", OLD);
        assertEquals(NEW, cache.read("ann", () -> NEW, ranges -> {
            if (ranges.equals(OLD)) {
                throw new KvException(ErrorCode.PERMISSION_DENIED);
            }
            return ranges;
        }));
    }

    @Test
    void remembersThatAUserMayReadNothing() {
        assertThrows(KvException.class, () -> rangesOf("ann", List.of()));
        assertThrows(KvException.class, () -> rangesOf("ann", NEW));
        cache.forget("ann");
        assertEquals(NEW, rangesOf("ann", NEW));
    }
}
