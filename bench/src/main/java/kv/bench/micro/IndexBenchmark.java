package kv.bench.micro;

import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import kv.bench.load.KeySpace;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;
import kv.store.index.IndexRoot;
import kv.store.index.KeyIndex;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.Blackhole;

/// Measures the key index with millions of keys of 64 bytes. The times include generating a key.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class IndexBenchmark {

    private static final int RANGE = 100;
    private static final int COMPACTED_VERSIONS = 100;
    private static final int PUBLISH_EVERY = 100;

    /// Number of keys.
    @Param({"1000000", "10000000"})
    public int count;

    private final SplittableRandom random = new SplittableRandom(1);
    private KeySpace keys;
    private KeyIndex index;
    private IndexRoot published;
    private long revision;
    private byte[] nextLeaf = new byte[0];

    /// Puts every key once.
    @Setup
    public void fill() {
        keys = new KeySpace(count, 64, 0);
        index = new KeyIndex();
        for (int key = 0; key < count; key++) {
            revision++;
            put(keys.bytes(key));
        }
        published = index.publish();
    }

    /// Puts an existing key. The index is published after every hundred puts.
    @Benchmark
    public void put() {
        revision++;
        if (revision % PUBLISH_EVERY == 0) {
            published = index.publish();
        }
        put(anyKey());
    }

    private void put(byte[] key) {
        Hit found = index.find(key);
        index.add(new Hit(key, revision, 0, found == null ? 1 : found.version() + 1,
                found == null ? revision : found.create(), 0));
    }

    /// Finds a key in the published index.
    @Benchmark
    public Hit find() {
        return published.find(anyKey(), revision);
    }

    /// Counts all keys from a random one to the last, at the current revision.
    @Benchmark
    public int count() {
        return published.count(anyKey(), null, revision);
    }

    /// Reads a hundred keys from a random one on.
    @Benchmark
    public void range(Blackhole found) {
        IndexCursor cursor = published.cursor(anyKey(), null);
        for (int i = 0; i < RANGE && cursor.next(); i++) {
            found.consume(cursor.at(revision));
        }
    }

    /// Puts a key of the next leaf so often that the leaf must be packed again, and compacts it.
    @Benchmark
    public void compactLeaf() {
        IndexCursor cursor = index.current().cursor(nextLeaf, null);
        cursor.next();
        byte[] key = cursor.at(revision).key();
        for (int i = 0; i < COMPACTED_VERSIONS; i++) {
            revision++;
            put(key);
        }
        nextLeaf = Objects.requireNonNullElse(index.compact(nextLeaf, revision), new byte[0]);
    }

    private byte[] anyKey() {
        return keys.bytes(random.nextInt(count));
    }
}
