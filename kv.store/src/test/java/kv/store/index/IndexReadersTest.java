package kv.store.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/// Readers use published trees while the writer changes and moves the leaves that they share.
class IndexReadersTest {

    private static final int CHANGES = 100_000;
    private static final int READERS = 2;

    private volatile View newest = new View(new KeyIndex().publish(), 0, 0);
    private volatile boolean done;

    /// A published tree.
    ///
    /// @param keys number of existing keys
    /// @param revision the tree's revision
    private record View(IndexRoot root, int keys, long revision) {
    }

    @Test
    void seeExactlyTheirRevision() throws InterruptedException, ExecutionException {
        try (ExecutorService threads = Executors.newFixedThreadPool(READERS)) {
            List<Future<Integer>> readers = new ArrayList<>();
            for (int i = 0; i < READERS; i++) {
                readers.add(threads.submit(this::read));
            }
            try {
                write();
            } finally {
                done = true;
            }
            for (Future<Integer> reader : readers) {
                assertTrue(reader.get() > 0);
            }
        }
    }

    private void write() {
        Random random = new Random(5);
        KeyIndex index = new KeyIndex(new Pages(128 << 10));
        int keys = 0;
        for (long main = 1; main <= CHANGES; main++) {
            byte[] key = Integer.toString(random.nextInt(3_000)).getBytes();
            boolean exists = index.find(key) != null;
            boolean put = !exists || random.nextInt(3) > 0;
            index.add(new Hit(key, main, 0, put ? 1 : 0, put ? main : 0, 0));
            keys += exists ? put ? 0 : -1 : 1;
            newest = new View(index.publish(), keys, main);
        }
    }

    private int read() {
        int rounds = 0;
        while (!done || rounds == 0) {
            View view = newest;
            assertEquals(view.keys, view.root.liveKeys());
            IndexCursor cursor = view.root.cursor(new byte[0], null);
            byte[] before = new byte[0];
            int found = 0;
            while (cursor.next()) {
                Hit hit = cursor.at(view.revision);
                if (hit != null) {
                    assertTrue(hit.main() <= view.revision);
                    assertTrue(Arrays.compareUnsigned(before, hit.key()) < 0);
                    assertEquals(hit.main(), view.root.find(hit.key(), view.revision).main());
                    assertEquals(found, view.root.count(new byte[0], hit.key(), view.revision));
                    before = hit.key();
                    found++;
                }
            }
            assertEquals(view.keys, found);
            rounds++;
        }
        return rounds;
    }
}
