package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.v3electionpb.LeaderRequest;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.pb.v3lockpb.LockResponse;
import kv.api.report.KeyDifference;
import kv.api.service.AwaitedReply;
import kv.api.service.ElectionService;
import kv.api.service.LockService;
import kv.api.service.ReplyStream;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.simulation.checker.KeyComparisonChecker;
import kv.simulation.checker.Model.Version;
import kv.simulation.checker.Rights;
import kv.simulation.plant.PlantedBug;
import kv.simulation.world.Invariants;
import kv.simulation.world.SimulatedCall;
import kv.simulation.world.World;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Member m0 starts with other data than the rest, which its live keys show. Each wait ends after
/// a simulated minute. In all other simulations, [KeyComparisonChecker] requires silence.
class KeyComparisonSimulationTest {

    private static final ByteString WRONG = ByteString.copyFromUtf8("wrong");

    /// How m0 differs. Only the last kind has another revision.
    enum Difference {
        VALUE, KEY, MISSING_KEY, EARLIER_MOMENT;

        List<Version> edit(List<Version> history) {
            List<Version> edited = new ArrayList<>(history);
            Version first = history.getFirst();
            switch (this) {
                case VALUE -> edited.set(0, changed(first, first.key(), WRONG));
                case KEY -> edited.set(0, changed(first, WRONG, first.value()));
                case MISSING_KEY -> edited.removeFirst();
                case EARLIER_MOMENT -> edited.removeLast();
            }
            return edited;
        }

        private static Version changed(Version old, ByteString key, ByteString value) {
            return new Version(key, value, old.created(), old.modified(), old.version(), 0);
        }
    }

    private final World world = World.of(Long.getLong("kvd.seed", 1));
    private DifferingCluster cluster;

    private void startAndAwaitReports(int members, Difference difference) {
        cluster = new DifferingCluster(world, members, difference::edit);
        awaitReportsAbout(Set.of(0));
    }

    /// Waits until the members of a group and the other members report exactly each other.
    private void awaitReportsAbout(Set<Integer> group) {
        Set<String> expected = new TreeSet<>();
        for (int inside : group) {
            for (Machine machine : cluster.cluster().machines()) {
                if (!group.contains(machine.number())) {
                    expected.add("m" + inside + ">m" + machine.number());
                    expected.add("m" + machine.number() + ">m" + inside);
                }
            }
        }
        cluster.await("reports " + expected, () -> reportedPairs().equals(expected));
    }

    private Set<String> reportedPairs() {
        Set<String> pairs = new TreeSet<>();
        for (Machine machine : cluster.cluster().up()) {
            for (KeyDifference difference : reportsOf(machine.number())) {
                pairs.add("m" + machine.number() + ">"
                        + difference.remote().member().split(" ")[0]);
            }
        }
        return pairs;
    }

    private List<KeyDifference> reportsOf(int member) {
        return cluster.member(member).keyComparison().differences();
    }

    private void sendSnapshot(int leader, int receiver) {
        cluster.moveLeaderTo(leader);
        cluster.machine(receiver).crash("loses power");
        cluster.truncateLogs();
        cluster.machine(receiver).start();
        cluster.awaitAllApplied();
    }

    @ParameterizedTest
    @EnumSource(Difference.class)
    void eachDifferenceIsReportedInAnIdleCluster(Difference difference) {
        startAndAwaitReports(3, difference);

        KeyDifference report = reportsOf(0).getFirst();
        assertEquals(difference != Difference.EARLIER_MOMENT,
                report.local().revision() == report.remote().revision());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    void theReportReturnsAfterARestartOfAllMembers(int members) {
        startAndAwaitReports(members, Difference.VALUE);
        cluster.cluster().machines().forEach(machine -> machine.crash("loses power"));
        cluster.cluster().machines().forEach(Machine::start);

        awaitReportsAbout(Set.of(0));
    }

    /// Member m0 falls behind again and again, because its thread that applies entries stalls.
    @Test
    void aMemberThatLagsBehindConstantWritesIsCompared() {
        startAndAwaitReports(3, Difference.KEY);
        cluster.moveLeaderTo(1);
        long firstIndex = cluster.view(1).appliedIndex();
        long endNs = world.timeline().elapsedNs() + TimeUnit.MINUTES.toNanos(1);
        for (int writes = 0; reportsOf(1).getFirst().index() <= firstIndex; writes++) {
            assertTrue(world.timeline().elapsedNs() < endNs);
            if (writes % 50 == 0) {
                cluster.machine(0).stallThread(2, TimeUnit.MILLISECONDS.toNanos(50));
            }
            cluster.put();
        }
    }

    @ParameterizedTest
    @CsvSource({"2, false", "3, true", "4, true", "5, true"})
    void aMajorityContradictsOnlyTheMemberThatDiffers(int members, boolean contradicted) {
        startAndAwaitReports(members, Difference.KEY);
        cluster.runFor(2);

        for (int member = 0; member < members; member++) {
            assertEquals(contradicted && member == 0, cluster.isContradicted(member));
        }
        assertFalse(contradicted && cluster.isLeader(0));
    }

    @Test
    void theVerdictEndsWatchesAndWaitingLocks() {
        cluster = new DifferingCluster(world, 3, () -> PlantedBug.NONE, "1h");
        Services services = cluster.cluster().services(cluster.machine(0));
        var call = new SimulatedCall(cluster.machine(0).running().loop(), Rights.ROOT);
        var watch = new CompletableFuture<Void>();
        services.find(WatchService.class).orElseThrow().watch(call, new EndOfStream<>(watch));
        var observe = new CompletableFuture<Void>();
        services.find(ElectionService.class).orElseThrow()
                .observe(call, LeaderRequest.getDefaultInstance(), new EndOfStream<>(observe));
        cluster.put("job/holder");
        var lock = new AwaitedReply<LockResponse>();
        services.find(LockService.class).orElseThrow().lock(call,
                LockRequest.newBuilder().setName(ByteString.copyFromUtf8("job")).build(), lock);
        cluster.runFor(1);
        List<CompletableFuture<?>> calls = List.of(watch, observe, lock.future());
        assertTrue(calls.stream().noneMatch(Future::isDone));

        cluster.compareLiveKeys();
        cluster.await("ends of the calls", () -> calls.stream().allMatch(Future::isDone));
        for (Future<?> ended : calls) {
            assertEquals(StatusCode.UNAVAILABLE, ((KvException) ended.exceptionNow()).status());
        }
    }

    private record EndOfStream<M extends MessageLite>(CompletableFuture<Void> end)
            implements ReplyStream<M> {

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void onReady(Runnable action) {
            // This stream is always ready.
        }

        @Override
        public void next(M message) {
            // Only the end matters.
        }

        @Override
        public void complete() {
            end.complete(null);
        }

        @Override
        public void fail(KvException refusal) {
            end.completeExceptionally(refusal);
        }
    }

    @Test
    void aContradictedMemberStillVotesAndKeepsItsVerdictWithoutTheMajority() {
        startAndAwaitReports(3, Difference.VALUE);
        cluster.runFor(2);
        cluster.cluster().machines().forEach(machine -> machine.crash("loses power"));
        cluster.machine(0).start();
        cluster.machine(1).start();
        cluster.put();
        cluster.runFor(30);

        assertTrue(cluster.isContradicted(0));
    }

    @Test
    void aSnapshotEndsTheReport() {
        startAndAwaitReports(3, Difference.EARLIER_MOMENT);
        sendSnapshot(1, 0);
        cluster.runFor(30);

        assertEquals(Set.of(), reportedPairs());
        assertFalse(cluster.isContradicted(0));
    }

    @Test
    void overwritingTheWrongValueEndsTheReportAndCompactingItTheVerdict() {
        startAndAwaitReports(3, Difference.VALUE);
        cluster.runFor(1);
        cluster.put("k0");
        awaitReportsAbout(Set.of());
        assertTrue(cluster.isContradicted(0), "the history is still wrong");

        cluster.compact();
        cluster.await("end of the verdict", () -> !cluster.isContradicted(0));
    }

    @Test
    void theReportLastsWhileTheMemberIsDownAndEndsWithItsRemoval() {
        startAndAwaitReports(3, Difference.MISSING_KEY);
        cluster.machine(0).crash("loses power");
        cluster.runFor(30);
        assertEquals(Set.of("m1>m0", "m2>m0"), reportedPairs());
        cluster.remove(0);

        awaitReportsAbout(Set.of());
    }

    @Test
    void theCheckerOfTheOtherSimulationsDetectsAReport() {
        startAndAwaitReports(2, Difference.VALUE);

        assertThrows(Invariants.Violation.class,
                () -> new KeyComparisonChecker(world).check(1, cluster.member(1)));
    }
}
