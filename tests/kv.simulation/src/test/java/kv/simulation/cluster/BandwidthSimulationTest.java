package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.KvService;
import kv.member.Member;
import kv.member.consensus.RaftEvent;
import kv.member.consensus.RaftOutputs;
import kv.raft.model.Message;
import kv.simulation.checker.ForwardingOutputs;
import kv.simulation.plant.PlantedBug;
import kv.simulation.world.ImpatientCall;
import kv.simulation.world.Invariants;
import kv.simulation.world.NetworkConditions;
import kv.simulation.world.SimulatedNetwork;
import kv.simulation.world.Timeline;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Simulated clusters whose links or disks have a limited bandwidth. Meanwhile no small write of
/// the [SteadyClient]s may fail. The seeds are chosen as for [OverloadSimulationTest].
@Tag("seeds")
@Execution(ExecutionMode.CONCURRENT)
class BandwidthSimulationTest {

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    /// How many bytes of entries the cluster can commit in a second.
    private static final long CAPACITY_BYTES = 625_000;
    private static final long SEGMENT_BYTES = 8 << 20;

    /// What limits the rate of writes, and where they arrive.
    private enum Bottleneck { LINK, LINK_AND_THREE_MEMBERS, DISK }

    static LongStream seeds() {
        return OverloadSimulationTest.seeds();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aReturningFollowerGetsItsLagOnce(long seed) {
        assertDoesNotThrow(() -> new Run(seed, PlantedBug.NONE).catchUp());
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void writersThatCanMeetTheirDeadlinesMeetThem(long seed) {
        assertDoesNotThrow(() -> new Run(seed, PlantedBug.NONE).fillDeadline());
    }

    @Test
    void aBurstWithoutDeadlinesLeavesNoOverloadBehind() {
        assertDoesNotThrow(() -> new Run(1, PlantedBug.NONE).burst());
    }

    @Test
    void anOverloadedLinkKeepsItsRate() {
        assertDoesNotThrow(
                () -> new Run(1, PlantedBug.NONE).overload(Bottleneck.LINK_AND_THREE_MEMBERS));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("long")
    void anOverloadedLinkOrDiskKeepsItsRate(long seed) {
        for (Bottleneck bottleneck : Bottleneck.values()) {
            assertDoesNotThrow(() -> new Run(seed, PlantedBug.NONE).overload(bottleneck));
        }
    }

    @Test
    @Tag("long")
    @Tag("planted")
    void detectsProbesThatRepeatTheirEntries() {
        assertViolates("slow is not lost", () -> new Run(1, new RepeatedProbes()).catchUp());
    }

    @Test
    @Tag("long")
    @Tag("planted")
    void detectsATimerThatFreesTheWindow() {
        assertViolates("no write fails at a healthy member",
                () -> new Run(1, new WindowTimer()).overload(Bottleneck.LINK));
    }

    private static void assertViolates(String rule, Executable run) {
        String verdict = assertThrows(AssertionError.class, run).getMessage();
        assertTrue(verdict.startsWith(rule), verdict);
    }

    /// A probe that is repeated has the entries of the first one again.
    private static final class RepeatedProbes implements PlantedBug {

        @Override
        public RaftOutputs outputs(RaftOutputs real) {
            Map<Long, Message.Append> latest = new HashMap<>();
            return new ForwardingOutputs(real) {
                @Override
                public void send(List<Message> messages) {
                    super.send(messages.stream().map(message ->
                            message instanceof Message.Append append
                                    ? latest.merge(append.to(), append, RepeatedProbes::repeat)
                                    : message).toList());
                }
            };
        }

        private static Message.Append repeat(Message.Append earlier, Message.Append later) {
            return later.entries().isEmpty() && later.term() == earlier.term()
                    && later.prev().equals(earlier.prev())
                    ? new Message.Append(later.to(), later.from(), later.term(), later.prev(),
                            earlier.entries(), later.commit())
                    : later;
        }
    }

    /// Every fifth tick takes the started large writes for lost.
    private static final class WindowTimer implements PlantedBug {

        private Ticks newest;

        @Override
        public RaftOutputs outputs(RaftOutputs real) {
            newest = new Ticks(real);
            return newest;
        }

        @Override
        public void opened(Member member) {
            newest.member = member;
        }

        private static final class Ticks extends ForwardingOutputs {

            private Member member;
            private int count;

            Ticks(RaftOutputs real) {
                super(real);
            }

            @Override
            public long delayNs(long leader) {
                if (++count % 5 == 0) {
                    member.loops().raft().tell(new RaftEvent.Unreachable(leader));
                }
                return super.delayNs(leader);
            }
        }
    }

    /// Clients that put large values with a deadline, at the given members in turn.
    private static final class LargeWriters {

        static final int VALUE_BYTES = 100_000;
        static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(5);

        private final Timeline timeline;
        private final Caller caller;
        private final List<Machine> targets;
        private final long timeoutNs;
        private int sentCount;
        private int inTimeCount;
        private int failureCount;

        LargeWriters(Cluster cluster, List<Machine> targets) {
            this(cluster, targets, DEADLINE_NS);
        }

        LargeWriters(Cluster cluster, List<Machine> targets, long timeoutNs) {
            this.timeoutNs = timeoutNs;
            this.timeline = cluster.world().timeline();
            this.caller = new Caller(cluster);
            this.targets = targets;
        }

        /// The puts that were acknowledged before their deadlines.
        int inTimeCount() {
            return inTimeCount;
        }

        /// The puts that have failed, or were acknowledged too late.
        int failureCount() {
            return failureCount;
        }

        /// Sends puts at an interval, whatever the answers are. One that fails is repeated once.
        void sendEvery(long intervalNs, int count) {
            for (int i = 0; i < count; i++) {
                timeline.after(i * intervalNs, () -> put(this::repeatUnless));
            }
        }

        private void repeatUnless(boolean inTime) {
            if (!inTime) {
                put(_ -> { });
            }
        }

        /// Starts a writer that asks again at once after each answer.
        void startWriter() {
            put(_ -> startWriter());
        }

        private void put(Consumer<Boolean> ended) {
            Machine target = targets.get(sentCount % targets.size());
            ByteString value = ByteString.copyFromUtf8(sentCount++ + "-".repeat(VALUE_BYTES));
            var request = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("large")).setValue(value).build();
            long sentNs = timeline.nowNs();
            long deadlineNs = target.nowNs() + timeoutNs;
            Consumer<Boolean> count = inTime -> {
                inTimeCount += inTime ? 1 : 0;
                failureCount += inTime ? 0 : 1;
                ended.accept(inTime);
            };
            caller.call(target, (services, call, reply) -> services.find(KvService.class)
                            .orElseThrow().put(new ImpatientCall(call, deadlineNs), request, reply),
                    new Caller.Outcome<PutResponse>(
                            _ -> count.accept(timeline.nowNs() - sentNs <= timeoutNs),
                            _ -> count.accept(false)));
        }
    }

    /// One cluster, for one of the scenarios.
    private static final class Run {

        private final SteadyCluster steady;
        private final Cluster cluster;
        private final SimulatedNetwork network;
        private final Invariants invariants;
        private final Machine leader;
        /// The bytes a second that are left beside the writes of the [SteadyClient]s.
        private final long freeBytes;

        Run(long seed, PlantedBug bug) {
            steady = new SteadyCluster(seed, bug, SEGMENT_BYTES);
            cluster = steady.cluster();
            network = cluster.network();
            invariants = steady.world().invariants();
            leader = steady.leader();
            freeBytes = CAPACITY_BYTES - 10L * SteadyClient.VALUE_BYTES * cluster.up().size();
            network.conditions(new NetworkConditions(0, 0, 1));
        }

        private void limitLinks() {
            cluster.up().forEach(machine -> network.limitBandwidth(
                    machine.number(), CAPACITY_BYTES * (cluster.up().size() - 1)));
        }

        /// The members, with the leader first.
        private List<Machine> members(int count) {
            return cluster.up().stream().sorted(Comparator.comparing(machine -> machine != leader))
                    .limit(count).toList();
        }

        /// A follower returns behind a thin link. It is sent its lag and the writes that go on.
        void catchUp() {
            steady.runScenario(() -> {
                Machine follower = members(2).getLast();
                follower.crash("loses power");
                var writers = new LargeWriters(cluster, List.of(leader));
                writers.sendEvery(SECOND_NS / 20, 20);
                steady.await("the lag is written", () -> writers.inTimeCount() == 20);
                network.limitBandwidth(leader.number(), 2 * CAPACITY_BYTES);
                long startNs = steady.world().timeline().nowNs();
                follower.start();
                steady.runFor(5 * SECOND_NS, () -> { });
                long neededBytes = 20L * LargeWriters.VALUE_BYTES + (CAPACITY_BYTES - freeBytes)
                        * (steady.world().timeline().nowNs() - startNs + SECOND_NS) / SECOND_NS;
                long sentBytes = network.offeredBytes(follower.number());
                invariants.require(sentBytes <= 1.5 * neededBytes, "slow is not lost",
                        () -> sentBytes + " bytes were sent in place of " + neededBytes);
                invariants.require(follower.ready(), "progress", () -> "the follower still lags");
            });
        }

        /// In the order of arrival, each put of these writers takes up to nine tenths of its time.
        void fillDeadline() {
            steady.runScenario(() -> {
                limitLinks();
                var writers = new LargeWriters(cluster, List.of(leader));
                long startNs = leader.nowNs();
                steady.runFor(SECOND_NS, () -> { });
                // By a clock that runs fast, the deadline comes sooner.
                long secondNs = Math.max(SECOND_NS, leader.nowNs() - startNs);
                long count = (long) (0.9 * freeBytes * LargeWriters.DEADLINE_NS / secondNs
                        / LargeWriters.VALUE_BYTES);
                LongStream.range(0, count).forEach(_ -> writers.startWriter());
                steady.runFor(3 * LargeWriters.DEADLINE_NS, () -> { });
                invariants.require(writers.failureCount() == 0 && writers.inTimeCount() > 2 * count,
                        "a load that can meet its deadlines meets them",
                        () -> writers.failureCount() + " fail, " + writers.inTimeCount() + " not");
            });
        }

        /// A burst adds to a load below the capacity. Only the request timeout limits the puts.
        void burst() {
            steady.runScenario(() -> {
                limitLinks();
                var writers = new LargeWriters(cluster, List.of(leader), 60 * SECOND_NS);
                writers.sendEvery(SECOND_NS / 5, 125);
                writers.sendEvery(1, 100);
                steady.runFor(20 * SECOND_NS, () -> { });
                int before = writers.failureCount();
                steady.runFor(5 * SECOND_NS, () -> { });
                invariants.require(writers.failureCount() == before, "an overload ends",
                        () -> writers.failureCount() - before + " puts still fail");
            });
        }

        /// Puts arrive at 1.6 times the capacity. The last ten seconds count.
        void overload(Bottleneck bottleneck) {
            steady.runScenario(() -> {
                if (bottleneck == Bottleneck.DISK) {
                    steady.disks().limitThroughput(CAPACITY_BYTES);
                } else {
                    limitLinks();
                }
                var writers =
                        new LargeWriters(cluster, members(bottleneck == Bottleneck.LINK ? 1 : 3));
                writers.sendEvery(SECOND_NS / 10, 300);
                steady.runFor(20 * SECOND_NS, () -> { });
                int before = writers.inTimeCount();
                steady.runFor(10 * SECOND_NS, () -> { });
                double share = (writers.inTimeCount() - before) * LargeWriters.VALUE_BYTES
                        / (10.0 * freeBytes);
                invariants.require(share >= 0.7, "an overload costs only the excess",
                        () -> share + " of the capacity is answered in time: " + bottleneck);
            });
        }
    }
}
