package kv.simulation.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import kv.simulation.backup.BackupKeyFiles;
import kv.simulation.backup.DamageInjector;
import kv.simulation.backup.HealthChecker;
import kv.simulation.world.World;

/// Injects the faults of a [DisasterSimulation]: damage at the target, elections, and members that
/// start with another clock, key or retention. Each seed selects its own mix of faults. This class
/// also keeps the true date.
final class BackupFaults {

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);
    private static final long FIRST_DAY_MS = TimeUnit.DAYS.toMillis(20_000);
    /// The choices for a run's largest clock error. A leader whose clock is more than a minute
    /// behind begins a new backup history.
    private static final long[] MAX_CLOCK_ERRORS_MS = {0, 0, 3_000, 25_000, 100_000};
    private static final List<String> RETENTIONS =
            List.of("--backup-retention=40s", "--backup-retention=10s");

    private final World world;
    private final SplittableRandom random;
    private final DamageInjector damage;
    private final HealthChecker health;
    private final BackupKeyFiles keys;
    private final List<DamageInjector.Kind> damageKinds;
    private final long maxClockErrorMs;
    private final boolean retentionsDiffer;
    private final boolean keysDiffer;
    private long dateOffsetMs;

    private enum Kind {
        DAMAGE, MORE_DAMAGE, CRASH, DAMAGE_AND_CRASH, POWER_CUT, ISOLATION, PAUSE, HOURS_PASS
    }

    BackupFaults(World world, DamageInjector damage, HealthChecker health, BackupKeyFiles keys) {
        this.world = world;
        this.random = world.random().split();
        this.damage = damage;
        this.health = health;
        this.keys = keys;
        damageKinds = Arrays.stream(DamageInjector.Kind.values())
                .filter(_ -> random.nextBoolean()).toList();
        maxClockErrorMs = MAX_CLOCK_ERRORS_MS[random.nextInt(MAX_CLOCK_ERRORS_MS.length)];
        retentionsDiffer = random.nextBoolean();
        keysDiffer = !keys.rotationSteps().isEmpty() && random.nextInt(4) > 0;
        dateOffsetMs = FIRST_DAY_MS + HOUR_MS - random.nextLong(TimeUnit.MINUTES.toMillis(2));
    }

    /// The simulated date, without any member's clock error.
    long dateMs() {
        return dateOffsetMs + TimeUnit.NANOSECONDS.toMillis(world.timeline().nowNs());
    }

    /// Advances the date on all machines, so that backup histories expire in a short run.
    void advanceDate(Cluster cluster, long ms) {
        world.trace().add(ms + " ms pass");
        dateOffsetMs += ms;
        cluster.machines().forEach(machine -> machine.setDate(ms));
        health.onDelay(0);
    }

    /// Starts a machine, unless it runs or is retired.
    ///
    /// @param alike whether the member gets all keys, the right date and the usual retention
    void start(Cluster cluster, Machine machine, boolean alike) {
        if (machine.up() || !machine.provisioned()) {
            return;
        }
        List<String> flags = new ArrayList<>();
        flags.add(RETENTIONS.get(retentionsDiffer && !alike ? random.nextInt(2) : 0));
        keyFile(alike).ifPresent(file -> flags.add("--backup-key-file=" + file));
        long errorMs = alike ? 0 : random.nextLong(-maxClockErrorMs, maxClockErrorMs + 1);
        machine.setDate(dateMs() + errorMs - machine.unixMs());
        cluster.addFlags(machine, flags.toArray(String[]::new));
        world.trace().add("m" + machine.number() + " has a clock error of " + errorMs + " ms, "
                + flags.getFirst() + " and the keys "
                + machine.backupConfig().keyFile().map(Path::getFileName));
        machine.start();
    }

    private Optional<Path> keyFile(boolean alike) {
        int step = random.nextInt(keys.rotationSteps().size() + 1);
        return !keysDiffer || alike
                ? keys.fileWithAllKeys() : keys.rotationSteps().stream().skip(step).findFirst();
    }

    /// Injects one random fault. A fault of a single member hits the leader, if there is one.
    void inject(Cluster cluster) {
        Optional<Machine> leader = cluster.up().stream()
                .filter(machine -> machine.running().member().loops().raft().view().leads())
                .findFirst();
        switch (Kind.values()[random.nextInt(Kind.values().length)]) {
            case DAMAGE, MORE_DAMAGE -> damage();
            case CRASH -> leader.ifPresent(machine -> crash(cluster, machine));
            case DAMAGE_AND_CRASH -> {
                damage();
                leader.ifPresent(machine -> crash(cluster, machine));
            }
            case POWER_CUT -> cluster.up().forEach(machine -> crash(cluster, machine));
            case ISOLATION -> leader.ifPresent(machine -> isolate(cluster, machine));
            case PAUSE -> leader.ifPresent(this::pause);
            case HOURS_PASS -> advanceDate(cluster, random.nextLong(3 * HOUR_MS));
        }
    }

    private void damage() {
        if (!damageKinds.isEmpty()) {
            damage.inflict(damageKinds.get(random.nextInt(damageKinds.size())));
        }
    }

    private void crash(Cluster cluster, Machine machine) {
        machine.crash("loses power");
        world.timeline().after(
                random.nextLong(6 * SECOND_NS), () -> start(cluster, machine, false));
    }

    private void isolate(Cluster cluster, Machine machine) {
        world.trace().add("m" + machine.number() + " is isolated");
        for (Machine other : cluster.machines()) {
            cluster.network().cut(machine.number(), other.number(), other != machine);
            cluster.network().cut(other.number(), machine.number(), other != machine);
        }
        world.timeline().after(random.nextLong(10 * SECOND_NS), cluster.network()::heal);
    }

    private void pause(Machine machine) {
        long ns = random.nextLong(4 * SECOND_NS);
        world.trace().add("m" + machine.number() + " pauses for " + ns + " ns");
        machine.pause(ns);
        health.onDelay(ns);
    }
}
