package kv.simulation.cluster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import kv.member.Member;
import kv.simulation.plant.PlantedBug;
import kv.simulation.world.Invariants;
import kv.simulation.world.NetworkConditions;

/// One run of a cluster whose disks stay slow or hang until the end. It requires progress
/// meanwhile, and bounds the number of terms and the size of the healthy members' logs.
final class SickDiskSimulation {

    private static final long RUN_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long NS_PER_MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long SMALL_SEGMENT_BYTES = 32_000;
    /// The log space allowed for catch-up entries: more than twice their largest number, with
    /// headers.
    private static final long CATCH_UP_BYTES = 250L * SteadyClient.VALUE_BYTES;

    private final SteadyCluster steady;
    private final Invariants invariants;
    private final SplittableRandom random;
    private final long firstTerm;
    private long storedBytes;
    private long followerLogBytes;
    private long leaderLogBytes;

    private SickDiskSimulation(long seed, PlantedBug bug, long segmentBytes) {
        steady = new SteadyCluster(seed, bug, segmentBytes);
        invariants = steady.world().invariants();
        random = steady.world().random().split();
        firstTerm = steady.term();
        // The network keeps the order of messages, as a connection does. Each overtaken append
        // would cost several syncs.
        steady.cluster().network().conditions(new NetworkConditions(0, 0, 1));
    }

    /// Runs one of five scenarios of disk faults, selected by the seed.
    ///
    /// @throws AssertionError if a rule was violated
    static void run(long seed, PlantedBug bug) {
        int sickness = Math.floorMod(seed, 5);
        var run = new SickDiskSimulation(seed, bug,
                sickness < 2 ? SMALL_SEGMENT_BYTES : SteadyCluster.LARGE_SEGMENT_BYTES);
        run.steady.runScenario(switch (sickness) {
            case 0 -> () -> run.runSickMinority(run.random.nextLong(200, 6_000) * NS_PER_MS);
            case 1 -> () -> run.runSickMinority(10 * RUN_NS);
            case 2 -> run::runSlowDisks;
            case 3 -> run::runPausingDisks;
            default -> run::runSlowElection;
        });
    }

    /// Slows down a minority of the disks. The clients of the other members must notice nothing,
    /// except for one election if the leader's disk is slow.
    private void runSickMinority(long syncNs) {
        List<SteadyClient> sick = new ArrayList<>(steady.clients());
        Collections.shuffle(sick, random);
        sick = sick.subList(0, sick.size() / 2);
        boolean leaderIsSick = sick.stream().anyMatch(one -> SteadyCluster.isLeader(one.machine()));
        for (SteadyClient client : sick) {
            client.allowFailures();
            steady.disks().slowDown(client.machine().id(), syncNs);
        }
        steady.runFor(RUN_NS, () -> {
            requireAtMostElections(leaderIsSick ? 1 : 0);
            requireWrites(500 * NS_PER_MS);
        });
        steady.runFor(RUN_NS / 2, this::measureLogs);
        requireBoundedLog();
    }

    /// Slows down all disks, each to its own speed, so that their syncs get out of step.
    private void runSlowDisks() {
        long syncNs = random.nextLong(200, 1_600) * NS_PER_MS;
        for (Machine machine : steady.cluster().machines()) {
            steady.disks().slowDown(machine.id(), syncNs + random.nextLong(syncNs / 4));
        }
        steady.runFor(RUN_NS, () -> {
            requireAtMostElections(0);
            requireWrites(4 * syncNs);
        });
    }

    /// Pauses all disks repeatedly. Their pauses begin and end a little apart, and are shorter than
    /// the timeout of a write.
    private void runPausingDisks() {
        for (int round = 0; round < 5; round++) {
            long pauseNs = random.nextLong(1_000, 6_000) * NS_PER_MS;
            for (Machine machine : steady.cluster().machines()) {
                steady.world().timeline().after(random.nextLong(100 * NS_PER_MS),
                        () -> steady.disks().pause(machine.id(), pauseNs));
            }
            steady.runFor(pauseNs + 1_000 * NS_PER_MS, () -> requireAtMostElections(0));
            requireWrites(500 * NS_PER_MS);
        }
    }

    /// The leader loses power while each sync takes up to five election timeouts.
    private void runSlowElection() {
        long syncNs = random.nextLong(500, 5_000) * NS_PER_MS;
        steady.clients().forEach(SteadyClient::allowFailures);
        for (Machine machine : steady.cluster().machines()) {
            steady.disks().slowDown(machine.id(), syncNs + random.nextLong(syncNs / 4));
        }
        steady.runFor(random.nextLong(2 * syncNs), () -> { });
        steady.leader().crash("loses power");
        steady.await("a new leader",
                () -> steady.cluster().up().stream().anyMatch(SteadyCluster::isLeader));
        long committed = steady.cluster().checkers().committedLog().lastIndex();
        steady.runFor(2 * RUN_NS, () -> requireAtMostElections(3));
        invariants.require(steady.cluster().checkers().committedLog().lastIndex() > committed,
                "progress", () -> "the new leader commits nothing");
    }

    private void requireAtMostElections(int most) {
        invariants.require(steady.term() <= firstTerm + most, "slow is not dead",
                () -> "the term goes from " + firstTerm + " to " + steady.term());
    }

    private void requireWrites(long withinNs) {
        for (SteadyClient client : steady.healthyClients()) {
            invariants.require(client.silenceNs() <= withinNs, "progress", () -> "m"
                    + client.machine().number() + " acknowledges no write for "
                    + client.silenceNs() / NS_PER_MS + " ms");
        }
    }

    private void measureLogs() {
        for (SteadyClient client : steady.healthyClients()) {
            Member member = client.machine().running().member();
            long logBytes = member.state().recoveredLog().wal().sizeBytes();
            if (SteadyCluster.isLeader(client.machine())) {
                leaderLogBytes = Math.max(leaderLogBytes, logBytes);
                storedBytes = Math.max(storedBytes, member.loops().engine().sizes().inUseBytes());
            } else {
                followerLogBytes = Math.max(followerLogBytes, logBytes);
            }
        }
    }

    private void requireBoundedLog() {
        long allowedBytes = followerLogBytes + storedBytes + CATCH_UP_BYTES
                + 2 * SMALL_SEGMENT_BYTES;
        invariants.require(leaderLogBytes <= allowedBytes, "a bounded log", () ->
                "the leader's log has " + leaderLogBytes + " bytes, a follower's "
                + followerLogBytes + ", and the data " + storedBytes);
    }
}
