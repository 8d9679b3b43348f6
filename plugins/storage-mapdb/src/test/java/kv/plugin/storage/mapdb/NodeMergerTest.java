package kv.plugin.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mapdb.BTreeMap;
import org.mapdb.Store;
import org.mapdb.StoreTrivial;

/// MapDB's own code reads, changes and verifies the merged trees.
class NodeMergerTest {

    private final Store store = new StoreTrivial();
    private final long root =
            BTreeMap.Companion.putEmptyRoot$mapdb(store, TableMaps.KEYS, TableMaps.RECORDS);
    private final BTreeMap<byte[], Long> tree = new BTreeMap<>(TableMaps.KEYS, TableMaps.RECORDS,
            root, store, true, 32, TableMaps.KEYS, false, 0, true, null);
    private final TreeMap<Long, Long> model = new TreeMap<>();

    private static byte[] key(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    private void delete(List<Long> numbers) {
        numbers.forEach(number -> assertEquals(model.remove(number), tree.remove(key(number))));
        new NodeMerger(store, root).mergeAround(numbers.stream().map(NodeMergerTest::key).toList());
    }

    private void assertSameAsModel() {
        tree.verify();
        List<Long> values = new ArrayList<>();
        tree.entryIterator(key(0), true, null, false)
                .forEachRemaining(row -> values.add(row.getValue()));
        assertEquals(List.copyOf(model.values()), values);
        model.forEach((number, value) -> assertEquals(value, tree.get(key(number))));
    }

    /// Odd seeds also put keys into ranges that were deleted, as the table of leases does.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void aTreeKeepsItsRowsAndShrinksWithThem(int seed) {
        var random = new Random(seed);
        long next = 1;
        for (int round = 0; round < 12; round++) {
            for (int puts = random.nextInt(3_000); puts > 0; puts--, next++) {
                long number = seed % 2 == 1 && random.nextBoolean() ? random.nextLong(next) : next;
                assertEquals(model.put(number, next), tree.put(key(number), next));
            }
            long from = random.nextLong(next) / 2;
            double survivors = round % 3 == 0 ? 0 : random.nextDouble(0.3);
            delete(model.tailMap(from).keySet().stream()
                    .filter(_ -> random.nextDouble() >= survivors).toList());
            assertSameAsModel();
        }
        delete(List.copyOf(model.keySet()));
        assertSameAsModel();
        List<Long> records = new ArrayList<>();
        store.getAllRecids().forEachRemaining(records::add);
        assertTrue(records.size() < 16, () -> records.size() + " records are left");
    }
}
