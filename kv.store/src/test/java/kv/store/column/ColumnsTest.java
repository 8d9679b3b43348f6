package kv.store.column;

import static kv.store.column.Slots.NONE;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import kv.api.spi.storage.Slice;
import org.junit.jupiter.api.Test;

/// Compares the columns, slots and lists with Java's collections under random changes.
class ColumnsTest {

    private static final int SLOTS = 2_500;
    private static final int STEPS = 20_000;

    private final Random random = new Random(1);

    @Test
    void keepsNeighbouringNumbersApart() {
        IntColumn column = new IntColumn(-7);
        Map<Integer, Integer> model = new HashMap<>();
        for (int step = 0; step < STEPS; step++) {
            int slot = random.nextInt(SLOTS);
            assertEquals(model.getOrDefault(slot, -7), column.get(slot));
            model.put(slot, random.nextInt());
            column.set(slot, model.get(slot));
        }
    }

    @Test
    void keepsStringsOfEverySizeWhileTheirPagesArePacked() {
        BytesColumn column = new BytesColumn();
        Map<Integer, byte[]> model = new HashMap<>();
        for (int step = 0; step < STEPS; step++) {
            int slot = random.nextInt(SLOTS);
            Slice before = column.get(slot);
            boolean growing = step / 5_000 % 2 == 0;
            byte[] string = new byte[growing ? random.nextInt(1_200) : random.nextInt(2)];
            random.nextBytes(string);
            column.set(slot, string);
            assertArrayEquals(model.getOrDefault(slot, new byte[0]), before.toBytes());
            model.put(slot, string);
        }
    }

    @Test
    void releasesTheMemoryOfClearedStrings() {
        BytesColumn column = new BytesColumn();
        IntStream.range(0, 500).forEach(slot -> column.set(slot, new byte[1_000]));
        assertSame(column.get(0).array(), column.get(499).array());
        IntStream.range(1, 500).forEach(column::clear);
        assertTrue(column.get(0).array().length < 20_000);
    }

    @Test
    void findsAllSlotsOfAnId() {
        Slots slots = new Slots();
        Map<Long, TreeSet<Integer>> model = new HashMap<>();
        for (int step = 0; step < STEPS; step++) {
            long id = random.nextLong(-200, 200);
            TreeSet<Integer> expected = model.computeIfAbsent(id, absent -> new TreeSet<>());
            if (expected.isEmpty() || random.nextBoolean()) {
                assertTrue(expected.add(slots.add(id)));
            } else {
                slots.remove(expected.pollFirst());
            }
            assertEquals(List.copyOf(expected),
                    IntStream.iterate(slots.find(id), slot -> slot != NONE, slots::findNext)
                            .sorted().boxed().toList());
        }
    }

    @Test
    void keepsListsInTheOrderOfTheirAdditions() {
        SlotLists lists = new SlotLists();
        List<Integer> model = new ArrayList<>();
        int first = NONE;
        for (int step = 0; step < STEPS; step++) {
            Integer slot = random.nextInt(5);
            assertEquals(model.contains(slot), lists.contains(slot));
            if (model.remove(slot)) {
                first = lists.remove(first, slot);
            } else {
                model.add(slot);
                first = lists.append(first, slot);
            }
            List<Integer> found = new ArrayList<>();
            for (int each = first; each != NONE; each = lists.after(first, each)) {
                found.add(each);
            }
            assertEquals(model, found);
        }
    }

    @Test
    void releasesAPageWithItsLastNumber() {
        LongColumn column = new LongColumn(-1);
        IntStream.range(0, SLOTS).forEach(slot -> column.set(slot, slot));
        IntStream.range(0, SLOTS).filter(slot -> slot != 1_500).forEach(column::release);
        assertEquals(2, column.pageCount());
        assertEquals(1_500, column.get(1_500));
        column.release(1_500);
        assertEquals(1, column.pageCount());
        assertEquals(-1, column.get(1_500));
    }

    @Test
    void findsTheRowsThatRemainAfterAPeakAndFillsTheLowestSlots() {
        Slots slots = new Slots();
        IntStream.range(0, STEPS).forEach(slots::add);
        IntStream.range(0, STEPS).filter(slot -> slot % 7 != 0).forEach(slots::remove);
        for (int id = 0; id < STEPS; id++) {
            assertEquals(id, id % 7 == 0 ? slots.find(id) : slots.add(id));
        }
    }
}
