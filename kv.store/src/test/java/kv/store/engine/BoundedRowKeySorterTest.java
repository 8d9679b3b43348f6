package kv.store.engine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import kv.store.index.Hit;
import kv.store.schema.RevisionKey;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BoundedRowKeySorterTest {

    /// The revisions have huge gaps, because a restore can raise the revision by any number.
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 17, 1_000})
    void givesEachKeyOnceAndInOrder(int capacity) {
        Random random = new Random(capacity);
        List<Hit> versions = new ArrayList<>();
        for (long first : List.of(1L, (1L << 30) - 5, 1L << 40, Long.MAX_VALUE - 10)) {
            for (int i = 0; i < 30; i++) {
                long sub = List.of(0, 1, Integer.MAX_VALUE).get(i % 3);
                versions.add(new Hit(null, first + i / 3, sub, random.nextInt(2), 0, 0));
            }
        }
        final Object[] expected = versions.stream()
                .map(hit -> RevisionKey.of(hit.main(), hit.sub(), hit.tombstone())).toArray();

        List<byte[]> taken = new ArrayList<>();
        BoundedRowKeySorter rows = new BoundedRowKeySorter(capacity);
        while (rows != null) {
            Collections.shuffle(versions, random);
            versions.forEach(rows::offer);
            while (!rows.isEmpty()) {
                taken.addAll(rows.take(7));
            }
            rows = rows.successor().orElse(null);
        }
        assertArrayEquals(expected, taken.toArray());
    }
}
