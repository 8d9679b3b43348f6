package kv.simulation.backup;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.StoredObject;
import kv.member.loop.Clock;
import kv.simulation.world.World;

/// The target that all members of a run share. Every few seconds it changes to another
/// [Condition]. Confined to the simulation's thread.
public final class FailingTarget {

    private static final long FAST_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long SLOW_NS = TimeUnit.SECONDS.toNanos(6);

    private final World world;
    private final SplittableRandom random;
    private final MapTarget stored = new MapTarget(new TreeMap<>());
    private final RetentionChecker retention;
    private Condition condition = Condition.WORKS;
    private boolean faults = true;

    private enum Condition {
        WORKS,
        /// Jobs take seconds, so they overtake each other and outlast leaders.
        SLOW,
        /// Every call fails.
        ABSENT,
        /// Every write fails.
        FULL,
        /// Some calls fail, and some of the failed writes arrive later all the same.
        UNRELIABLE
    }

    /// @param retentionMs the retention of the members
    public FailingTarget(World world, long retentionMs) {
        this.world = world;
        this.random = world.random().split();
        this.retention = new RetentionChecker(world, stored, retentionMs);
        world.timeline().after(random.nextLong(SLOW_NS), this::change);
    }

    private void change() {
        if (faults) {
            condition = random.nextBoolean() ? Condition.WORKS
                    : Condition.values()[random.nextInt(Condition.values().length)];
            world.trace().add("the backup's target is " + condition);
            world.timeline().after(random.nextLong(SLOW_NS), this::change);
        }
    }

    /// Makes the target work from now on.
    public void endFaults() {
        faults = false;
        condition = Condition.WORKS;
    }

    /// What is stored.
    public MapTarget stored() {
        return stored;
    }

    /// The time that the next job takes.
    public long delayNs() {
        return random.nextLong(condition == Condition.SLOW ? SLOW_NS : FAST_NS);
    }

    /// The target as a member with this clock reaches it.
    public BackupTarget connect(Clock clock) {
        return new Connection(clock);
    }

    private void call() throws IOException {
        if (condition == Condition.ABSENT || fails()) {
            throw new IOException("the target does not respond");
        }
    }

    private boolean fails() {
        return condition == Condition.UNRELIABLE && random.nextInt(4) == 0;
    }

    private final class Connection implements BackupTarget {

        private final Clock clock;
        /// A member acts on a time that its clock has shown, even if it was set back since.
        private long latestMs;

        Connection(Clock clock) {
            this.clock = clock;
        }

        @Override
        public void write(String name, Content content) throws IOException {
            call();
            byte[] bytes = MapTarget.bytes(content);
            if (condition == Condition.FULL) {
                throw new IOException("the target is full");
            }
            if (fails()) {
                world.timeline().after(random.nextLong(SLOW_NS), () -> store(name, bytes));
                throw new IOException("the write has timed out");
            }
            store(name, bytes);
        }

        private void store(String name, byte[] bytes) {
            world.trace().add("the backup gets " + name);
            stored.objects().put(name, bytes);
        }

        @Override
        public InputStream read(String name) throws IOException {
            call();
            return stored.read(name);
        }

        @Override
        public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
            latestMs = Math.max(latestMs, clock.unixMs());
            call();
            return stored.list(prefix, after, limit);
        }

        @Override
        public void delete(String name) throws IOException {
            call();
            world.trace().add("the backup loses " + name);
            retention.delete(name, Math.max(latestMs, clock.unixMs()));
        }
    }
}
