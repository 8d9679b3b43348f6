package kv.simulation.cluster;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.SnapshotRequest;
import kv.api.pb.etcdserverpb.SnapshotResponse;
import kv.api.service.MaintenanceService;
import kv.api.service.ReplyStream;
import kv.simulation.checker.CorruptionSpreadChecker;
import kv.simulation.checker.Rights;
import kv.simulation.plant.PlantedBug;
import kv.simulation.world.Invariants;
import kv.simulation.world.SimulatedCall;
import kv.simulation.world.World;

/// A cluster of three or five in which the state of the first member really differs. After the
/// verdict, that member is made the only one that can be elected, while the others that run need a
/// snapshot. Its state must reach neither them nor a client, and when the rest returns, the cluster
/// must heal under another leader.
///
/// The same seed reproduces the same run exactly.
final class DifferenceSimulation {

    private final World world;
    private final SplittableRandom random;
    private final DifferingCluster cluster;

    private DifferenceSimulation(World world, Supplier<PlantedBug> plant) {
        this.world = world;
        random = world.random().split();
        cluster = new DifferingCluster(world, random.nextInt(3) == 0 ? 5 : 3, plant, "1s");
    }

    /// Runs a seed to its end.
    ///
    /// @throws AssertionError if a rule was violated, with the trace
    static void run(long seed, Supplier<PlantedBug> plant) {
        World world = World.of(seed);
        try {
            new DifferenceSimulation(world, plant).run();
        } catch (Invariants.Violation violation) {
            throw new AssertionError("seed " + seed + ": " + violation.getMessage() + "\nTrace:\n"
                    + String.join("\n", world.trace().tail())
                    + "\nTo repeat it: mvn test -pl tests/kv.simulation -am"
                    + " -Dtest=DifferenceSimulationTest -Dsurefire.failIfNoSpecifiedTests=false"
                    + " -Dkvd.test.excluded= -Dkvd.seed=" + seed, violation);
        }
    }

    private void run() {
        List<Machine> all = cluster.cluster().machines();
        List<Machine> behind = all.subList(1, all.size() / 2 + 1);
        List<Machine> current = all.subList(all.size() / 2 + 1, all.size());
        cluster.moveLeaderTo(random.nextBoolean() ? 0 : random.nextInt(all.size()));
        if (random.nextBoolean()) {
            cluster.compact();
        } else {
            cluster.compareLiveKeys();
            cluster.runFor(20);
        }
        cluster.runFor(5);
        behind.forEach(machine -> machine.crash("loses power"));
        if (random.nextBoolean()) {
            // Restart m0 now and not later: a start finds log entries on disk that the running
            // member had discarded.
            all.getFirst().crash("loses power");
            all.getFirst().start();
            cluster.awaitAllApplied();
        }
        cluster.truncateLogs();
        if (random.nextBoolean()) {
            cluster.compact();
        }
        current.forEach(machine -> machine.crash("loses power"));
        behind.forEach(Machine::start);
        cluster.await("election of the member that differs", () -> cluster.isLeader(0));
        cluster.runFor(2 + random.nextInt(10));
        for (Machine machine : behind) {
            world.invariants().require(
                    cluster.view(machine.number()).revision() < cluster.view(0).revision(),
                    "scenario", () -> "m" + machine.number() + " has needed no snapshot");
        }
        saveSnapshot(all.getFirst());
        cluster.runFor(1);
        current.forEach(Machine::start);
        cluster.awaitAllApplied();
        cluster.put();
        world.invariants().require(!cluster.isLeader(0), "a contradicted member does not lead",
                () -> "m0 still leads");
        for (Machine machine : all.subList(1, all.size())) {
            world.invariants().require(!cluster.isContradicted(machine.number()),
                    "only the member that differs is contradicted", () -> "m" + machine.number());
        }
    }

    private void saveSnapshot(Machine machine) {
        var client = new SnapshotSavingClient(world);
        try {
            cluster.cluster().services(machine).find(MaintenanceService.class).orElseThrow()
                    .snapshot(new SimulatedCall(machine.running().loop(), Rights.ROOT),
                            SnapshotRequest.getDefaultInstance(), client);
        } catch (KvException refusal) {
            client.fail(refusal);
        }
    }

    /// A client that saves a snapshot of the first member.
    private record SnapshotSavingClient(World world) implements ReplyStream<SnapshotResponse> {

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void onReady(Runnable action) {
            // This stream is always ready.
        }

        @Override
        public void next(SnapshotResponse message) {
            new CorruptionSpreadChecker(world, 0).onSnapshotPart(0);
        }

        @Override
        public void complete() {
            // Nothing to do: the first part of the snapshot has already failed the run.
        }

        @Override
        public void fail(KvException refusal) {
            world.trace().add("m0 refuses a snapshot: " + refusal.getMessage());
        }
    }
}
