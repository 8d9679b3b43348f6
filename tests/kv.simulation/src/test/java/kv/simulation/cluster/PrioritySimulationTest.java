package kv.simulation.cluster;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.LongStream;
import kv.member.Member;
import kv.member.cluster.version.LeaderPreference;
import kv.member.consensus.RaftView;
import kv.simulation.checker.Report;
import kv.simulation.plant.PlantedBug;
import kv.simulation.world.World;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Clusters with `--leader-priority`, on a fifth of the seeds of [ClusterSimulationTest].
@Tag("seeds")
class PrioritySimulationTest {

    /// For scenarios: m0 is preferred, and m1 is the arbiter.
    private static final IntUnaryOperator FIXED = number -> List.of(2, 0, 1).get(number % 3);

    /// Gives each new member a priority, or none if negative. It hooks in as a planted bug does.
    private static final class Priorities implements PlantedBug {

        private final List<Member> started = new ArrayList<>();
        private final IntUnaryOperator byNumber;
        private int configuredCount;

        Priorities(IntUnaryOperator byNumber) {
            this.byNumber = byNumber;
        }

        @Override
        public List<String> flags() {
            int priority = byNumber.applyAsInt(configuredCount++);
            return priority < 0 ? List.of() : List.of("--leader-priority=" + priority);
        }

        @Override
        public void opened(Member member) {
            started.add(member);
        }

        long transferCount() {
            return started.stream()
                    .mapToLong(one -> one.services().priorityStepDown().transferCount()).sum();
        }

        boolean isOperatorsChoice(RaftView view) {
            var choice = new LeaderPreference.OperatorChoice(view.leader(), view.term());
            return started.stream().anyMatch(one -> preference(one).choice().equals(choice));
        }
    }

    static LongStream seeds() {
        return ClusterSimulationTest.seeds()
                .limit(Math.ceilDiv(ClusterSimulationTest.seeds().count(), 5));
    }

    private static LeaderPreference preference(Member member) {
        return member.services().leadership().priorities().local();
    }

    private static long priority(Machine machine) {
        return preference(machine.running().member()).priority();
    }

    private static RaftView view(Machine machine) {
        return machine.running().member().loops().raft().view();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void transfersAreBoundedDuringFaultsAndEndAtTheHighestPriority(long seed) {
        var random = new SplittableRandom(~seed);
        var priorities = new Priorities(_ -> random.nextInt(4) - 1);
        Settings usual = Settings.of(seed);
        var simulation = new Simulation(seed, new Settings(usual.members(), usual.seconds(),
                usual.spares(), usual.restored(), () -> priorities, List.of(), usual.users(), false,
                usual.smallMemory(), 0));
        Report report = simulation.run();
        assertTrue(priorities.transferCount() <= report.simulatedNs() / SECONDS.toNanos(10));

        long calmTerm = view(simulation.leader()).term();
        simulation.runFor(SECONDS.toNanos(60));
        Machine leader = simulation.leader();
        assertTrue(view(leader).term() <= calmTerm + 2, "each transfer leads to a higher priority");
        var membership = leader.running().member().state().cluster().membership();
        if (priority(leader) >= 0 && !priorities.isOperatorsChoice(view(leader))) {
            assertTrue(simulation.members().stream().allMatch(one ->
                    membership.isLearner(one.id()) || priority(one) <= priority(leader)));
        }
    }

    private static SteadyCluster ledByThePreferred() {
        var steady = new SteadyCluster(1, new Priorities(FIXED), SteadyCluster.LARGE_SEGMENT_BYTES);
        awaitLeader(steady, 0);
        steady.runFor(SECONDS.toNanos(5), () -> { });
        return steady;
    }

    private static void awaitLeader(SteadyCluster steady, int number) {
        steady.await("m" + number + " leads",
                () -> SteadyCluster.isLeader(steady.cluster().machines().get(number)));
    }

    private static void requireOneTransfer(SteadyCluster steady, long termBefore, int number) {
        steady.runFor(SECONDS.toNanos(25), () -> assertTrue(steady.term() <= termBefore + 1));
        assertEquals(number, steady.leader().number());
    }

    @Test
    void aSlowDiskOutranksThePriorityUntilItRecovers() {
        SteadyCluster steady = ledByThePreferred();
        long preferred = steady.leader().id();
        steady.clients().getFirst().allowFailures();
        steady.disks().slowDown(preferred, SECONDS.toNanos(3));
        requireOneTransfer(steady, steady.term(), 2);
        steady.disks().slowDown(preferred, 0);
        awaitLeader(steady, 0);
    }

    @Test
    void aStoppingLeaderAvoidsTheArbiterAndDoesNotLeadAgain() {
        SteadyCluster steady = ledByThePreferred();
        steady.leader().running().member().services().leadership().handOver();
        requireOneTransfer(steady, steady.term(), 2);
    }

    @Test
    void anOperatorsChoiceHoldsAlthoughTheFormerLeaderEnds() {
        SteadyCluster steady = ledByThePreferred();
        Machine former = steady.leader();
        former.running().member().services().leadership().move(
                steady.cluster().machines().get(1).id(), Runnable::run,
                () -> former.after(50, () -> former.crash("loses power")), _ -> { });
        requireOneTransfer(steady, steady.term(), 1);
    }

    /// Finds a cluster of three whose arbiter wins the first election.
    private static SteadyCluster ledByTheArbiter() {
        return LongStream.range(1, 100).filter(seed -> Settings.of(seed).members() == 3)
                .mapToObj(seed -> new SteadyCluster(
                        seed, new Priorities(FIXED), SteadyCluster.LARGE_SEGMENT_BYTES))
                .filter(one -> one.leader().number() == 1).findFirst().orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"0, 2", "2, 0"})
    void aTransferTakesServiceFromNoMember(int from, int to) {
        SteadyCluster steady = ledByTheArbiter();
        steady.cluster().network().cut(from, to, true);
        steady.runFor(SECONDS.toNanos(25), () -> steady.cluster().up().forEach(
                machine -> assertTrue(view(machine).hasLeader(), "m" + machine.number())));
        steady.cluster().network().heal();
        awaitLeader(steady, 0);
    }

    @Test
    void aDeadVoterDoesNotPreventATransfer() {
        SteadyCluster steady = ledByTheArbiter();
        steady.clients().getLast().allowFailures();
        steady.cluster().machines().get(2).crash("loses power");
        awaitLeader(steady, 0);
    }

    @Test
    void contradictedDataOutranksThePriority() {
        var priorities = new Priorities(FIXED);
        var cluster = new DifferingCluster(World.of(1), 3, () -> priorities, "1s");
        cluster.moveLeaderTo(0);
        cluster.runFor(5);
        cluster.compact();
        cluster.runFor(40);
        assertTrue(cluster.isLeader(2));
        assertEquals(0, priorities.transferCount());
    }
}
