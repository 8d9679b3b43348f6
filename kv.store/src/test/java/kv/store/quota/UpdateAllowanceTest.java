package kv.store.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import kv.api.report.QuotaDefinition;
import kv.store.index.Hit;
import kv.store.index.KeyIndex;
import kv.store.range.KeyReads;
import kv.store.schema.KeyValueCodec;
import org.junit.jupiter.api.Test;

/// The bound of docs/reference/quotas.md, and what still passes at that bound.
class UpdateAllowanceTest {

    private static final int KEY_BYTES = 8;
    private static final int FIRST_VALUE_BYTES = 800;
    private static final int[] MAX_STEPS = {32, 256, 4_096, 100_000};

    private PrefixQuota quota;
    private int[] valueBytes;
    private long usedBytes;
    private long revision;

    @Test
    void noSequenceOfUpdatesExceedsTheBound() {
        for (int seed = 0; seed < 12; seed++) {
            var random = new SplittableRandom(seed);
            int keyCount = new int[] {2, 300, 20_000}[seed % 3];
            fill(keyCount);
            long limit = random.nextLong(2 * usedBytes);
            define(limit, false);
            long bound = Math.max(usedBytes, limit * 11 / 10) + (2 << 20);
            for (int i = 0; i < 50_000; i++) {
                int key = random.nextInt(keyCount);
                switch (random.nextInt(20)) {
                    case 0 -> apply(key, -Math.min(valueBytes[key], random.nextInt(100)));
                    case 1, 2 -> moveValue(key, random.nextInt(keyCount));
                    default -> grow(key, 1 + random.nextInt(MAX_STEPS[random.nextInt(4)]));
                }
                assertTrue(usedBytes <= bound, "seed " + seed);
            }
        }
    }

    @Test
    void updatesOfAnySizePassUpTo110Percent() {
        fill(1_000);
        define(808_000, false);
        assertFalse(grow(0, 80_801));
        assertTrue(grow(0, 80_800));
    }

    @Test
    void oneKeyDrainsOnlyItsBucket() {
        fill(10_000);
        growUntilRefused(0, 1);
        assertEquals(FIRST_VALUE_BYTES + (7 << 10), valueBytes[0]);
        assertTrue(IntStream.range(0, 10_000)
                .filter(key -> !quota.admitsUpdate(name(key), 4_096)).count() < 60);
    }

    @Test
    void renewalsAndDeletionMarksPassAfterAllKeysHaveBeenStopped() {
        fill(2_000);
        for (int key = 0; key < 2_000; key++) {
            growUntilRefused(key, 33);
            apply(key, 50_000); // admitted by a member that does not enforce quotas
        }
        for (int key = 0; key < 2_000; key++) {
            assertTrue(grow(key, 32));
        }
        for (int renewal = 0; renewal < 10_000; renewal++) {
            assertTrue(grow(0, 4));
            apply(0, -4);
        }
    }

    @Test
    void theAllowanceIsWholeAgainAfterTheQuotaHadRoomOrOnlyWarned() {
        for (boolean warnOnly : new boolean[] {false, true}) {
            fill(1);
            growUntilRefused(0, 32);
            define(warnOnly ? 0 : Long.MAX_VALUE, warnOnly);
            apply(0, 1);
            define(0, false);
            assertTrue(grow(0, 4_096));
        }
    }

    @Test
    void aRevisionThatShrinksManyKeysRefillsAllBucketsOnce() {
        fill(2_000);
        IntStream.range(0, 2_000).forEach(key -> growUntilRefused(key, 512));
        revision++;
        IntStream.range(0, 400).forEach(key -> resize(key, -512));
        assertTrue(IntStream.range(0, 2_000).allMatch(key -> quota.admitsUpdate(name(key), 512)));
        long steps = IntStream.range(0, 2_000).filter(key -> grow(key, 512)).count();
        assertTrue(steps > 200 && steps <= 400, steps + " steps");
    }

    /// Creates keys, and then a quota of 0 bytes.
    private void fill(int keyCount) {
        var usage = new PrefixUsage("k/");
        usage.countSlice(new KeyReads(new KeyIndex().current(), 1, -1, null, null, null), 1);
        valueBytes = new int[keyCount];
        Arrays.fill(valueBytes, FIRST_VALUE_BYTES);
        for (int key = 0; key < keyCount; key++) {
            usage.onChange(null, version(key));
        }
        usedBytes = (long) keyCount * (KEY_BYTES + FIRST_VALUE_BYTES);
        quota = new PrefixQuota(new QuotaDefinition("k/", 0L, null, false), usage);
    }

    private void define(long bytes, boolean warnOnly) {
        quota = new PrefixQuota(new QuotaDefinition("k/", bytes, null, warnOnly), quota.usage());
    }

    private void growUntilRefused(int key, int stepBytes) {
        while (grow(key, stepBytes)) {
            assertTrue(valueBytes[key] < 10_000, "the key is never stopped");
        }
    }

    private boolean grow(int key, int addedBytes) {
        boolean admitted = quota.admitsUpdate(name(key), addedBytes);
        if (admitted) {
            apply(key, addedBytes);
        }
        return admitted;
    }

    /// A transaction that adds nothing to the prefix, and so always passes.
    private void moveValue(int from, int to) {
        int movedBytes = valueBytes[from];
        apply(from, -movedBytes);
        resize(to, movedBytes);
    }

    private void apply(int key, int addedBytes) {
        revision++;
        resize(key, addedBytes);
    }

    private void resize(int key, int addedBytes) {
        Hit previous = version(key);
        valueBytes[key] += addedBytes;
        usedBytes += addedBytes;
        quota.onChange(previous, version(key));
    }

    private Hit version(int key) {
        int rowBytes = KeyValueCodec.sizeOf(
                name(key), new KeyValueCodec.Stamp(1, revision, 1, 0), valueBytes[key]);
        return new Hit(name(key), revision, 0, 1, 1, 0, rowBytes, 0);
    }

    private static byte[] name(int key) {
        return ("k/" + (100_000 + key)).getBytes(StandardCharsets.UTF_8);
    }
}
