package kv.bench.micro;

import com.sun.management.ThreadMXBean;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import kv.bench.load.KeySpace;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;
import kv.store.index.IndexRoot;
import kv.store.index.KeyIndex;

/// Fills a key index and measures each operation on it. CPU time is the median of several parts,
/// because other processes on the machine disturb some of them. It includes generating the keys.
final class IndexRun {

    private static final int PARTS = 20;
    private static final int OPERATIONS = 1_000_000;
    private static final int PUBLISH_EVERY = 20;
    private static final int RANGE = 100;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final Pauses pauses = new Pauses();
    private final SplittableRandom random = new SplittableRandom(1);
    private final KeySpace keys;
    private final PrintWriter out;
    private final KeyIndex index = new KeyIndex();
    private IndexRoot root = index.publish();
    private long revision = 1;

    IndexRun(KeySpace keys, PrintWriter out) {
        this.keys = keys;
        this.out = out;
    }

    void run() {
        out.printf("%-20s %10s %10s %14s%n", "operation", "CPU", "allocated", "longest pause");
        measure("create", keys.keys(), number -> put(keys.bytes(number)));
        root = index.publish();
        System.gc();
        long used = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        pauses.takeLongestMs();
        measure("get", OPERATIONS, number -> expect(root.find(any(), revision) != null));
        measure("range of " + RANGE, OPERATIONS / RANGE, number -> range());
        measure("count", OPERATIONS / RANGE, number -> expect(
                root.count(any(), null, revision) > 0));
        measure("put", OPERATIONS, number -> put(any()));
        compact();
        out.printf(Locale.ROOT, "heap: %.0f bytes a key%n", (double) used / keys.keys());
        out.flush();
    }

    /// Compacts the whole index, and prints the cost for each key.
    private void compact() {
        Cost start = Cost.now(threads);
        for (byte[] next = new byte[0]; next != null;) {
            next = index.compact(next, revision);
        }
        Cost end = Cost.now(threads);
        print("compaction, a key", (double) (end.cpuNs - start.cpuNs) / keys.keys(),
                (end.allocated - start.allocated) / keys.keys());
    }

    private void measure(String name, int operations, IntConsumer operation) {
        double[] cpuNs = new double[PARTS];
        long allocated = Cost.now(threads).allocated;
        int part = operations / PARTS;
        for (int i = 0; i < PARTS; i++) {
            long startNs = Cost.now(threads).cpuNs;
            for (int number = i * part; number < (i + 1) * part; number++) {
                operation.accept(number);
            }
            cpuNs[i] = (double) (Cost.now(threads).cpuNs - startNs) / part;
        }
        Arrays.sort(cpuNs);
        print(name, cpuNs[PARTS / 2], (Cost.now(threads).allocated - allocated) / operations);
    }

    private void print(String name, double cpuNs, long allocated) {
        out.printf(Locale.ROOT, "%-20s %,7.0f ns %,8d B %,11d ms%n",
                name, cpuNs, allocated, pauses.takeLongestMs());
        out.flush();
    }

    /// The CPU time and the allocated memory of this thread since its start.
    private record Cost(long cpuNs, long allocated) {

        static Cost now(ThreadMXBean threads) {
            return new Cost(threads.getCurrentThreadCpuTime(),
                    threads.getThreadAllocatedBytes(Thread.currentThread().threadId()));
        }
    }

    private byte[] any() {
        return keys.bytes(random.nextInt(keys.keys() / PARTS * PARTS));
    }

    private void put(byte[] key) {
        revision++;
        Hit found = index.find(key);
        index.add(new Hit(key, revision, 0, found == null ? 1 : found.version() + 1,
                found == null ? revision : found.create(), 0));
        if (revision % PUBLISH_EVERY == 0) {
            root = index.publish();
        }
    }

    private void range() {
        IndexCursor cursor = root.cursor(any(), null);
        int found = 0;
        while (found < RANGE && cursor.next()) {
            found += cursor.at(revision) == null ? 0 : 1;
        }
        expect(found > 0);
    }

    private static void expect(boolean found) {
        if (!found) {
            throw new IllegalStateException("the index does not find a key that was put");
        }
    }
}
