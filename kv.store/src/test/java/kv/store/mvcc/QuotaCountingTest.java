package kv.store.mvcc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.List;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.store.quota.PrefixUsage;
import kv.store.quota.QuotaTable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuotaCountingTest {
    private static final String LIMIT = "{\"keys\":5}";

    private final LiveStore live = new LiveStore();

    @BeforeEach
    void startCounting() {
        live.store().quotas().start();
    }

    private static ByteString utf8(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private void put(String key, String value) {
        live.apply(txn ->
                txn.put(PutRequest.newBuilder().setKey(utf8(key)).setValue(utf8(value)).build()));
    }

    private void delete(String key) {
        live.apply(txn ->
                txn.deleteRange(DeleteRangeRequest.newBuilder().setKey(utf8(key)).build()));
    }

    private void define(String prefix, String value) {
        put("_kvd/quotas/" + prefix, value);
    }

    private QuotaTable count() {
        while (live.store().quotas().isCounting()) {
            live.store().countQuotasSlice();
        }
        return live.store().quotas().table();
    }

    private List<String> prefixesInForce() {
        return count().quotas().stream().map(quota -> quota.definition().prefix()).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 126, 127, 128, 129, 16_383, 16_384, 2_097_151, 2_097_152})
    void theIndexKnowsTheLengthOfAValue(int length, @TempDir Path directory) {
        define("a", LIMIT);
        put("ab", "x".repeat(length));
        assertEquals(2 + length, count().find("a").usage().bytes());

        live.restart(directory);
        assertFalse(live.store().countQuotasSlice());
        assertEquals(QuotaTable.UNREAD, live.store().quotas().table(), "a start counts nothing");
        startCounting();
        assertEquals(2 + length, count().find("a").usage().bytes());
    }

    @Test
    void changesAndCompactionsDuringTheFirstCountAreCountedOnce() {
        int keys = 9_000;
        for (int i = 0; i < keys; i++) {
            put("a" + (10_000 + i), "v");
        }
        define("a", LIMIT);
        live.store().countQuotasSlice();
        assertFalse(live.store().quotas().table().find("a").isEnforced());

        for (int i = 0; i < keys; i++) {
            put("a" + (10_000 + i), "four");
        }
        delete("a10000");
        delete("a18999");
        live.apply(txn -> txn.compact(txn.revision()));
        live.settle();

        PrefixUsage usage = count().find("a").usage();
        assertEquals(keys - 2, usage.keys());
        assertEquals((keys - 2) * 10, usage.bytes());

        put("a", "");
        assertFalse(live.store().quotas().isCounting(), "a write leaves no work");
        define("a", "{\"keys\":6}");
        live.store().countQuotasSlice();
        assertTrue(live.store().quotas().table().find("a").isEnforced(), "no new count");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "5", "null", "{\"keys\":-1}", "{\"bytes\":-1}",
        "{\"keys\":1.5}", "{\"bytes\":\"2GiB\"}", "{\"keys\":1,\"byte\":1}", "{\"keys\":1}{}",
        "{\"keys\":1,\"warn_only\":1}", "{\"keys\":1e99}", "{\"keys\":[[[["})
    void anInvalidValueIsReportedAndDisplacesNothing(String value) {
        define("a", value);
        define("ab", LIMIT);

        assertEquals(List.of("ab"), prefixesInForce());
        assertEquals("a", count().invalid().getFirst().prefix());
    }

    @Test
    void invalidPrefixesAndOversizedValuesAreReported() {
        for (String prefix : List.of("", "_", "_kvd/v2/", "a\n", "b".repeat(257))) {
            define(prefix, LIMIT);
        }
        define("c", LIMIT + " ".repeat(1_024));
        ByteString binary = utf8("_kvd/quotas/").concat(ByteString.fromHex("ff"));
        live.apply(txn ->
                txn.put(PutRequest.newBuilder().setKey(binary).setValue(utf8(LIMIT)).build()));

        assertEquals(List.of(), prefixesInForce());
        assertEquals(7, count().invalid().size());
    }

    @Test
    void theOlderOfOverlappingDefinitionsIsInForce() {
        for (String prefix : List.of("ab", "a", "abc", "ab")) {
            define(prefix, LIMIT);
        }
        assertEquals(List.of("ab"), prefixesInForce());

        delete("_kvd/quotas/ab");
        assertEquals(List.of("a"), prefixesInForce());
    }

    @Test
    void theNumberOfQuotasAndTheirMemoryAreBounded() {
        for (int i = 0; i < 2_100; i++) {
            define("p" + (10_000 + i), LIMIT);
        }
        define("a", LIMIT);
        long bytesBefore = live.store().footprint().worstCaseBytes();

        assertEquals(1_000, prefixesInForce().size());
        assertEquals("p10000", prefixesInForce().getFirst());
        assertEquals(1_001, count().invalid().size());
        assertEquals(2_000 * (5L << 10),
                live.store().footprint().worstCaseBytes() - bytesBefore);
    }
}
