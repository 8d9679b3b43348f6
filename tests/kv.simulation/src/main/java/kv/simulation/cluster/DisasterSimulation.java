package kv.simulation.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import kv.daemon.backup.Restore;
import kv.member.Member;
import kv.member.backup.BackupMetrics;
import kv.simulation.backup.BackupKeyFiles;
import kv.simulation.backup.BackupSite;
import kv.simulation.backup.ClusterGeneration;
import kv.simulation.backup.DamageInjector;
import kv.simulation.backup.HealthChecker;
import kv.simulation.backup.RestoreOperator;
import kv.simulation.backup.RestoreTimeChecker;
import kv.simulation.plant.PlantedBug;
import kv.simulation.world.Invariants;
import kv.simulation.world.World;

/// Simulates three clusters that write to one backup, one after the other. Each suffers
/// [BackupFaults] and then loses all its disks; the next starts empty, or is restored. At the end
/// the faults stop, and the backup must become healthy by itself.
///
/// The same seed reproduces the same run exactly.
final class DisasterSimulation {

    private static final int GENERATION_COUNT = 3;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long TIMEOUT_NS = 120 * SECOND_NS;
    /// The shortest time between two clusters. It exceeds any clock error, because the restore
    /// orders histories by their times.
    private static final long MIN_OUTAGE_MS = TimeUnit.MINUTES.toMillis(5);
    private static final long MAX_OUTAGE_MS = TimeUnit.HOURS.toMillis(3);
    private static final long REVISION_BUMP = 1_000;

    private final World world;
    private final SplittableRandom random;
    private final BackupSite site;
    private final BackupKeyFiles keys;
    private final RestoreOperator operator;
    private final HealthChecker health;
    private final BackupFaults faults;
    private final List<ClusterGeneration> generations = new ArrayList<>();
    private Cluster cluster;
    private SparseClient client;
    private RestoreTimeChecker timeChecker;

    private DisasterSimulation(long seed, Path directory) {
        world = World.of(seed);
        random = world.random().split();
        site = new BackupSite(world);
        keys = random.nextBoolean() ? BackupKeyFiles.createIn(directory) : BackupKeyFiles.NONE;
        operator = new RestoreOperator(site, directory);
        DamageInjector damage = new DamageInjector(site);
        health = new HealthChecker(site, damage, operator, keys);
        faults = new BackupFaults(world, damage, health, keys);
    }

    /// Runs a seed to its end.
    ///
    /// @param directory a real directory, for key files and restores
    /// @throws AssertionError if a rule was violated, with the trace
    static HealthChecker.ConfirmationCounts run(long seed, Path directory) {
        var simulation = new DisasterSimulation(seed, directory);
        try {
            simulation.run();
            return simulation.health.counts();
        } catch (Invariants.Violation violation) {
            throw new AssertionError("seed " + seed + ": " + violation.getMessage() + "\nTrace:\n"
                    + String.join("\n", simulation.world.trace().tail())
                    + "\nTo repeat it: mvn test -pl tests/kv.simulation -am"
                    + " -Dtest=BackupSimulationTest -Dsurefire.failIfNoSpecifiedTests=false"
                    + " -Dkvd.test.excluded= -Dkvd.seed=" + seed, violation);
        }
    }

    private void run() {
        startGeneration(Optional.empty());
        runWithFaults();
        while (generations.size() < GENERATION_COUNT) {
            world.trace().add("all disks are lost");
            client.stop();
            cluster.machines().forEach(Machine::retire);
            faults.advanceDate(cluster, random.nextBoolean()
                    ? MIN_OUTAGE_MS : random.nextLong(MIN_OUTAGE_MS, MAX_OUTAGE_MS));
            Optional<RestoreOperator.RestoredState> restored = restore();
            startGeneration(random.nextBoolean() ? restored : Optional.empty());
            runWithFaults();
        }
        recover();
    }

    /// Restores without flags. If that fails, skips a random number of the newest clusters and
    /// restores the end of the next one that can be restored.
    private Optional<RestoreOperator.RestoredState> restore() {
        var objects = site.stored().objects();
        return operator.restore(objects, keys.fileWithAllKeys()).state()
                .or(() -> generations.reversed().stream().skip(random.nextInt(generations.size()))
                        .flatMap(generation -> operator.histories(objects, generation).stream())
                        .flatMap(history -> operator.restore(objects, keys.fileWithAllKeys(),
                                "--history", history).state().stream())
                        .findFirst());
    }

    private void startGeneration(Optional<RestoreOperator.RestoredState> restored) {
        int number = generations.size();
        String token = "token-" + (random.nextBoolean() ? 0 : number);
        world.trace().add("a cluster with " + token + " starts from "
                + restored.map(RestoreOperator.RestoredState::toString).orElse("empty disks"));
        var settings = new Settings(random.nextInt(4) == 0 ? 1 : 3, 0, 0, false,
                () -> PlantedBug.NONE, List.of(), false, true, false, 0);
        cluster = new Cluster(world, settings, List.of("--initial-cluster-token=" + token,
                "--backup-url=simulated:/", "--backup-snapshot-interval=20s"),
                log -> new ClusterGeneration(number, site, log,
                        restored.map(RestoreOperator.RestoredState::generation)));
        generations.add(cluster.generation().orElseThrow());
        restored.ifPresent(state -> {
            // For a snapshot file that has never had a key, the revision bump counts from 0.
            long bump = random.nextBoolean() ? Restore.PENDING_BUMP
                    : random.nextBoolean() && state.revision() > 1 ? REVISION_BUMP : 0;
            generations.getLast().log().restored(cluster.machines().getFirst().founders(),
                    state.generation().log(), state.index(), bump);
            cluster.machines().forEach(machine -> machine.restore(state, bump));
        });
        timeChecker = new RestoreTimeChecker(generations.getLast(), operator);
        client = new SparseClient(cluster, "g" + number);
        cluster.machines().forEach(machine -> faults.start(cluster, machine, number == 0));
    }

    /// Runs the cluster with bursts of faults. The quiet time between bursts lets leaders find the
    /// damage, so that the checker no longer excuses it.
    private void runWithFaults() {
        for (int bursts = 1 + random.nextInt(3); bursts > 0; bursts--) {
            site.failures().allowFaults(random.nextBoolean());
            for (int left = 1 + random.nextInt(5); left > 0; left--) {
                runFor(random.nextLong(8 * SECOND_NS));
                faults.inject(cluster);
            }
            site.failures().allowFaults(false);
            runFor(random.nextLong(35 * SECOND_NS));
            timeChecker.check(keys.fileWithAllKeys());
            timeChecker.check(keys.fileWithAllKeys());
        }
    }

    /// Ends the faults and waits for a healthy backup. A member without an encryption key cannot
    /// write, so it is restarted with the keys.
    private void recover() {
        world.trace().add("faults end");
        client.stop();
        long sinceNs = world.timeline().nowNs();
        for (Machine machine : cluster.up()) {
            if (machine.backupConfig().keyFile().isEmpty() && keys.fileWithAllKeys().isPresent()) {
                machine.crash("stops");
            }
        }
        cluster.machines().forEach(machine -> faults.start(cluster, machine, true));
        while (cluster.up().stream().map(DisasterSimulation::metrics).noneMatch(member ->
                member.revision() == generations.getLast().log().model().revision()
                        && health.isVerifiedSince(member, sinceNs))) {
            world.invariants().require(world.timeline().nowNs() < sinceNs + TIMEOUT_NS,
                    "convergence", () -> "the faults have ended, but the backup is not healthy: "
                            + cluster.up().stream().map(one -> metrics(one).report()).toList());
            runFor(SECOND_NS);
        }
    }

    private static BackupMetrics metrics(Machine machine) {
        return machine.running().backup().orElseThrow().metrics();
    }

    private void runFor(long ns) {
        long endNs = world.timeline().nowNs() + ns;
        while (world.timeline().nowNs() < endNs) {
            world.timeline().step();
            world.invariants().rethrow();
            for (Machine machine : cluster.machines()) {
                if (machine.up()) {
                    checkMachine(machine);
                }
            }
        }
    }

    private void checkMachine(Machine machine) {
        Member member = machine.running().member();
        timeChecker.onStep(faults.dateMs(), machine.unixMs(), member.loops().raft().view().leads()
                ? member.state().store().view().appliedIndex() : 0);
        health.check(generations.getLast(), metrics(machine), machine.backupConfig());
    }
}
