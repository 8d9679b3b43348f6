package kv.simulation.engine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;

/// The heap engine with simulated durability: its state survives a restart. A crash leaves the
/// state of a random commit between the last sync and the newest one, as the contract of durable
/// engines allows. Confined to the simulation's thread.
///
/// One instance holds the durable state of one engine; each [#open] continues from it.
public final class CrashingHeap implements StorageProvider {

    private final RandomGenerator random;
    /// The state at the last sync, followed by the state after each later commit.
    private final List<HeapState> states = new ArrayList<>(List.of(HeapState.EMPTY));

    /// Creates an empty engine. The same seed and calls give the same behaviour.
    public CrashingHeap(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /// Simulates a power failure: a random number of the newest unsynced commits is lost.
    public void crash() {
        states.subList(random.nextInt(states.size()) + 1, states.size()).clear();
        forgetAllButLast();
    }

    /// The number of commits since the last sync.
    public int unsyncedCommits() {
        return states.size() - 1;
    }

    private void forgetAllButLast() {
        states.subList(0, states.size() - 1).clear();
    }

    @Override
    public String name() {
        return "heap";
    }

    @Override
    public Set<Capability> capabilities() {
        return EnumSet.of(Capability.DURABLE, Capability.PREFIX_WITHOUT_SYNC,
                Capability.ONLINE_DEFRAGMENT, Capability.EXACT_SIZES);
    }

    @Override
    public StorageEngine open(Path directory, StorageOptions options) {
        return new Opened(new HeapEngine(states.getLast()));
    }

    /// A heap engine that records the state after each commit.
    private final class Opened implements StorageEngine {

        private final HeapEngine engine;

        Opened(HeapEngine engine) {
            this.engine = engine;
        }

        @Override
        public CommitPoint lastCommit() {
            return engine.lastCommit();
        }

        @Override
        public void commit(WriteBatch batch) {
            engine.commit(batch);
            states.add(engine.state());
        }

        @Override
        public CommitPoint sync() {
            engine.sync();
            forgetAllButLast();
            return engine.lastCommit();
        }

        @Override
        public byte[] get(Table table, byte[] key) {
            return engine.get(table, key);
        }

        /// Half of the rows are only on disk.
        @Override
        public byte[] getIfCached(Table table, byte[] key) {
            return Arrays.hashCode(key) % 2 == 0 ? engine.getIfCached(table, key) : null;
        }

        @Override
        public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
            engine.scan(table, from, to, visitor);
        }

        @Override
        public StorageSnapshot snapshot() {
            return engine.snapshot();
        }

        @Override
        public Sizes sizes() {
            return engine.sizes();
        }

        @Override
        public OptionalLong releasedSequence() {
            return engine.releasedSequence();
        }

        @Override
        public void defragment() {
            engine.defragment();
        }

        @Override
        public void verify() {
            engine.verify();
        }

        @Override
        public void close() {
            engine.close();
        }
    }
}
