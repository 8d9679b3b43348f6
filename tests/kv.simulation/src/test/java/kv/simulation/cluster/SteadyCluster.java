package kv.simulation.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kv.member.InternalLimits;
import kv.raft.model.RaftConfig;
import kv.simulation.plant.PlantedBug;
import kv.simulation.plant.SlowDisks;
import kv.simulation.world.Invariants;
import kv.simulation.world.World;

/// A cluster without random faults, with a [SteadyClient] at each member. A test's scenario injects
/// the faults, and the usual checkers observe every step.
final class SteadyCluster {

    /// A log segment size with which no member that lags by seconds needs a snapshot.
    static final long LARGE_SEGMENT_BYTES = 1 << 20;
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private final World world;
    private final SlowDisks disks;
    private final Cluster cluster;
    private final List<SteadyClient> clients = new ArrayList<>();

    /// Starts three, five or seven members, and lets their clients work briefly. The members have a
    /// real server's limits for Raft messages in flight, because the run requires progress.
    SteadyCluster(long seed, PlantedBug bug, long segmentBytes) {
        world = World.of(seed);
        disks = new SlowDisks(world, bug);
        cluster = new Cluster(world, new Settings(Settings.of(seed).members(), 0, 0, false,
                () -> disks, List.of(), false, false, false, 0), drawn -> new InternalLimits(
                        segmentBytes, drawn.tailBytes(), drawn.backlogBytes(),
                        drawn.valueCacheBytes(), drawn.batchBytes(), drawn.unsavedBytes(),
                        RaftConfig.Limits.DEFAULT));
        cluster.machines().forEach(Machine::start);
        await("all members are ready", () -> cluster.machines().stream().allMatch(Machine::ready));
        cluster.machines().forEach(machine -> clients.add(new SteadyClient(cluster, machine)));
        runFor(TimeUnit.SECONDS.toNanos(1) + world.random().nextLong(TimeUnit.SECONDS.toNanos(1)),
                () -> { });
    }

    /// Runs a scenario, and adds the trace to the message of a violation.
    void runScenario(Runnable scenario) {
        try {
            scenario.run();
        } catch (Invariants.Violation violation) {
            throw new AssertionError(violation.getMessage() + "\nTrace:\n"
                    + String.join("\n", world.trace().tail()), violation);
        }
    }

    World world() {
        return world;
    }

    SlowDisks disks() {
        return disks;
    }

    Cluster cluster() {
        return cluster;
    }

    List<SteadyClient> clients() {
        return clients;
    }

    /// Starts a machine again, and gives it a new client when it is ready.
    void restart(Machine machine) {
        machine.start();
        await("m" + machine.number() + " is ready", machine::ready);
        clients.add(new SteadyClient(cluster, machine));
    }

    /// The clients whose members are not faulty and have not crashed.
    List<SteadyClient> healthyClients() {
        return clients.stream().filter(SteadyClient::expectsService).toList();
    }

    Machine leader() {
        return cluster.up().stream().filter(SteadyCluster::isLeader).findFirst().orElseThrow();
    }

    static boolean isLeader(Machine machine) {
        return machine.running().member().loops().raft().view().leads();
    }

    /// The highest term of any running member.
    long term() {
        return cluster.up().stream()
                .mapToLong(machine -> machine.running().member().loops().raft().view().term())
                .max().orElseThrow();
    }

    /// Lets time pass, and runs a check every 10 ms.
    void runFor(long ns, Runnable check) {
        long endNs = world.timeline().nowNs() + ns;
        while (world.timeline().nowNs() < endNs) {
            long nextNs = world.timeline().nowNs() + STEP_NS;
            while (world.timeline().nowNs() < nextNs) {
                world.timeline().step();
                world.invariants().rethrow();
            }
            check.run();
        }
    }

    void await(String what, BooleanSupplier state) {
        long endNs = world.timeline().nowNs() + TIMEOUT_NS;
        while (!state.getAsBoolean()) {
            runFor(STEP_NS, () -> world.invariants().require(world.timeline().nowNs() < endNs,
                    "progress", () -> "a minute has passed, but not: " + what));
        }
    }
}
