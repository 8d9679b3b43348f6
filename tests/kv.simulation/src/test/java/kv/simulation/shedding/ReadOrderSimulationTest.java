package kv.simulation.shedding;

import static kv.simulation.shedding.SlowDiskRun.NO_DEADLINE;
import static kv.simulation.shedding.SlowDiskRun.READ_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.member.call.TrackedCall;
import kv.member.service.ReadLane;
import kv.member.service.ReadLaneScheduler;
import kv.simulation.shedding.SlowDiskRun.Outcome;
import kv.simulation.shedding.SlowDiskRun.QueueFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares the member's queue of reads and prefetches with a plain one, in the order of arrival.
/// `-Dkvd.seed=N` runs only one seed, and `-Dkvd.steady.seeds=N` the seeds 1 to N.
@Tag("seeds")
class ReadOrderSimulationTest {

    private static final long LOAD_MS = 10_000;
    private static final long AMPLE_MS = 60_000;

    private static final QueueFactory PLAIN = (thread, _) -> thread::execute;
    private static final QueueFactory MEMBERS =
            (thread, clock) -> new ReadLaneScheduler(ReadLane.SHORT, 1, thread, clock)::execute;

    static LongStream seeds() {
        Long one = Long.getLong("kvd.seed");
        return one != null ? LongStream.of(one)
                : LongStream.rangeClosed(1, Long.getLong("kvd.steady.seeds", 3));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aLoadThatMeetsItsDeadlinesInTheOrderOfArrivalMeetsThem(long seed) throws Exception {
        assertEquals(0, missCount(seed, MEMBERS));
    }

    /// The member may be told more time than the client waits, or none.
    @ParameterizedTest
    @CsvSource({"1000, 10", "1000, 30", "1000, 15", "1250, 30", "9223372036854775807, 30"})
    void anOverloadCostsOnlyTheExcess(long timeoutMs, int tenthsOfCapacity) throws Exception {
        var run = new SlowDiskRun(1, MEMBERS);
        var random = new SplittableRandom(1);
        List<Outcome> ended = new ArrayList<>();
        // Half of the values are in memory.
        double intervalMs = READ_MS * 10.0 / tenthsOfCapacity / 2;
        for (double atMs = 0; atMs < LOAD_MS; atMs += intervalMs * random.nextExponential()) {
            run.after((long) atMs, () -> run.request(false, timeoutMs, 1_000, ended::add));
        }
        run.runFor(LOAD_MS);

        long inTime = ended.stream().filter(one -> one.answered() && one.tookMs() > 0).count();
        assertTrue(inTime > 0.8 * LOAD_MS / READ_MS, inTime + " reads were answered in time");
    }

    @Test
    @Tag("planted")
    void detectsAQueueThatACancellationTurnsAround() throws Exception {
        assertTrue(missCount(1, (thread, _) -> {
            Deque<ReadLane.Task> reads = new ArrayDeque<>();
            boolean[] turned = {false};
            return read -> {
                reads.add(read);
                thread.execute(() -> {
                    turned[0] |= reads.getFirst().call().cancelled();
                    (turned[0] ? reads.removeLast() : reads.removeFirst()).run();
                });
            };
        }) > 0);
    }

    @Test
    @Tag("planted")
    void detectsPrefetchesThatOvertakeReads() throws Exception {
        assertTrue(missCount(2, (thread, clock) -> {
            Consumer<ReadLane.Task> queue = MEMBERS.apply(thread, clock);
            return read -> queue.accept(new ReadLane.Task(read.lane(), read.call(),
                    TrackedCall.of(read.call()).request() instanceof PutRequest, read.work()));
        }) > 0);
    }

    /// The requests that miss a deadline which all of them meet in a plain queue.
    private static long missCount(long seed, QueueFactory queue) throws Exception {
        long longestMs = closedLoop(seed, PLAIN, AMPLE_MS).stream()
                .mapToLong(Outcome::tookMs).max().orElseThrow();
        long timeoutMs = longestMs * (seed % 3 == 0 ? 200 : 105) / 100;
        assertTrue(closedLoop(seed, PLAIN, timeoutMs).stream().allMatch(Outcome::answered),
                "the load overloads the plain queue");
        return closedLoop(seed, queue, timeoutMs).stream().filter(one -> !one.answered()).count();
    }

    /// Workers ask again at once, and with even seeds half of them write. In between come requests
    /// that are cancelled or have a short deadline, alone or together. Those are not returned.
    private static List<Outcome> closedLoop(long seed, QueueFactory queue, long timeoutMs)
            throws Exception {
        var run = new SlowDiskRun(seed, queue);
        var random = new SplittableRandom(seed);
        List<Outcome> ended = new ArrayList<>();
        long endNs = run.nowNs() + LOAD_MS * SlowDiskRun.MS;
        for (int worker = random.nextInt(16, 64); worker > 0; worker--) {
            repeat(run, seed % 2 == 0 && worker % 2 == 0, timeoutMs, endNs, ended);
        }
        for (int left = random.nextInt(1, 10); left > 0; left--) {
            long atMs = random.nextLong(LOAD_MS / 2);
            long patienceMs = random.nextLong(1, 12) * READ_MS;
            long toldMs = List.of(patienceMs, timeoutMs, NO_DEADLINE).get(random.nextInt(3));
            for (int together = random.nextInt(2, 8); together > 0; together--) {
                run.after(atMs, () -> run.request(false, toldMs, patienceMs, _ -> { }));
            }
        }
        run.runFor(LOAD_MS);
        return ended;
    }

    private static void repeat(
            SlowDiskRun run, boolean writes, long timeoutMs, long endNs, List<Outcome> ended) {
        run.request(writes, timeoutMs, timeoutMs, outcome -> {
            ended.add(outcome);
            if (run.nowNs() < endNs) {
                repeat(run, writes, timeoutMs, endNs, ended);
            }
        });
    }
}
