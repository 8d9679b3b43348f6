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

    private static final long MAX_FAST_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long MAX_SLOW_DELAY_NS = TimeUnit.SECONDS.toNanos(6);

    private final World world;
    private final SplittableRandom random;
    private Condition condition = Condition.WORKS;
    private boolean faultsAllowed = true;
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
        world.timeline().after(random.nextLong(MAX_SLOW_DELAY_NS), this::changeCondition);
    }

    private void changeCondition() {
        if (faultsAllowed) {
            condition = random.nextBoolean() ? Condition.WORKS
                    : Condition.values()[random.nextInt(Condition.values().length)];
            world.trace().add("the backup's target is " + condition);
        }
        world.timeline().after(random.nextLong(MAX_SLOW_DELAY_NS), this::changeCondition);
    }

    /// Turns random faults on or off. Either way, the target first returns to normal.
    public void allowFaults(boolean allowed) {
        faultsAllowed = allowed;
        condition = Condition.WORKS;
    }

    /// Makes every write fail, until [#allowFaults] is called.
    public void refuseWrites() {
        faultsAllowed = false;
        condition = Condition.FULL;
    }

    /// Draws the duration of the next backup job.
    public long delayNs() {
        long delayNs = random.nextLong(
                condition == Condition.SLOW ? MAX_SLOW_DELAY_NS : MAX_FAST_DELAY_NS);
        if (delayNs >= MAX_FAST_DELAY_NS) {
            slowUntilNs = Math.max(slowUntilNs, world.timeline().nowNs() + delayNs);
        }
        return delayNs;
    }

    /// The time at which the last slow backup job ends.
    long slowUntilNs() {
        return slowUntilNs;
    }

    /// Wraps a target so that its calls suffer the injected failures.
    BackupTarget wrap(BackupTarget target) {
        return new Connection(target);
    }

    private void throwIfUnreachable() throws IOException {
        if (condition == Condition.ABSENT || failsByChance()) {
            throw new IOException("the target does not respond");
        }
    }

    private boolean failsByChance() {
        return condition == Condition.UNRELIABLE && random.nextInt(4) == 0;
    }

    private final class Connection implements BackupTarget {

        private final BackupTarget target;

        Connection(BackupTarget target) {
            this.target = target;
        }

        @Override
        public void write(String name, Content content) throws IOException {
            throwIfUnreachable();
            byte[] bytes = MapTarget.bytes(content);
            if (condition == Condition.FULL) {
                throw new IOException("the target is full");
            }
            if (failsByChance()) {
                world.timeline().after(
                        random.nextLong(MAX_SLOW_DELAY_NS), () -> store(name, bytes));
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
            throwIfUnreachable();
            return target.read(name);
        }

        @Override
        public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
            throwIfUnreachable();
            return target.list(prefix, after, limit);
        }

        @Override
        public void delete(String name) throws IOException {
            throwIfUnreachable();
            target.delete(name);
        }
    }
}
