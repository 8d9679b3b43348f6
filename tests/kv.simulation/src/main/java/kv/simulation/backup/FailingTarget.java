package kv.simulation.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.StoredObject;
import kv.simulation.world.World;

/// Makes all members' requests to the backup target fail or take long. Every few seconds it
/// switches to a random [Condition]. Confined to the simulation's thread.
public final class FailingTarget {

    private static final long FAST_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long SLOW_NS = TimeUnit.SECONDS.toNanos(6);

    private final World world;
    private final SplittableRandom random;
    private Condition condition = Condition.WORKS;
    private boolean faults = true;
    private long slowUntilNs;

    private enum Condition {
        WORKS,
        /// Backup jobs take seconds, so they overtake each other and outlast leader changes.
        SLOW,
        /// Every call fails.
        ABSENT,
        /// Every write fails.
        FULL,
        /// Some calls fail, and some of the failed writes still take effect later.
        UNRELIABLE
    }

    FailingTarget(World world) {
        this.world = world;
        this.random = world.random().split();
        world.timeline().after(random.nextLong(SLOW_NS), this::change);
    }

    private void change() {
        if (faults) {
            condition = random.nextBoolean() ? Condition.WORKS
                    : Condition.values()[random.nextInt(Condition.values().length)];
            world.trace().add("the backup's target is " + condition);
        }
        world.timeline().after(random.nextLong(SLOW_NS), this::change);
    }

    /// Turns random faults on or off. Either way, the target first returns to normal.
    public void allowFaults(boolean allowed) {
        faults = allowed;
        condition = Condition.WORKS;
    }

    /// Makes every write fail, until [#allowFaults] is called.
    public void refuseWrites() {
        faults = false;
        condition = Condition.FULL;
    }

    /// Draws the duration of the next backup job.
    public long delayNs() {
        long delayNs = random.nextLong(condition == Condition.SLOW ? SLOW_NS : FAST_NS);
        if (delayNs >= FAST_NS) {
            slowUntilNs = Math.max(slowUntilNs, world.timeline().nowNs() + delayNs);
        }
        return delayNs;
    }

    /// The time at which the last slow backup job ends.
    long slowUntilNs() {
        return slowUntilNs;
    }

    /// Wraps a target so that its calls suffer the injected failures.
    BackupTarget before(BackupTarget target) {
        return new Connection(target);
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

        private final BackupTarget target;

        Connection(BackupTarget target) {
            this.target = target;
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
            try {
                target.write(name, bytes);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public InputStream read(String name) throws IOException {
            call();
            return target.read(name);
        }

        @Override
        public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
            call();
            return target.list(prefix, after, limit);
        }

        @Override
        public void delete(String name) throws IOException {
            call();
            target.delete(name);
        }
    }
}
