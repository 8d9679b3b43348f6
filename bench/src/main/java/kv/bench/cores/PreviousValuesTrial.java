package kv.bench.cores;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.KvService;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LastingWatch;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/// Three connections watch all pods, whose previous values are not in the server's caches, while a
/// client overwrites random pods. An instance is used for one run.
final class PreviousValuesTrial {

    private static final KeySpace PODS = new KeySpace(40_000, 16, 15_000);
    private static final int WATCHERS = 3;
    private static final int PUTS_PER_SECOND = 200;
    /// Java's optimizing compiler begins after 16,384 calls, and must not count for the load.
    private static final int WARM_UP_PUTS_PER_SECOND = 1_000;
    private static final int WARM_UP_ROUNDS = 4;
    /// Keeps a server that cannot follow the rate from timing out.
    private static final int MAX_IN_FLIGHT = 200;
    private static final int FILL_BATCH = 50;
    private static final long CATCH_UP_PAUSE_MS = 500;

    private final Contest.Turn turn;
    private final ServerProcess server;
    private final int seconds;
    private final SplittableRandom random = new SplittableRandom(1);
    private volatile boolean ended;

    /// @param cpuMs the CPU time for each put
    /// @param p99Ms the age of an event, from the start of its put
    private record Cost(double cpuMs, double p99Ms) {
    }

    PreviousValuesTrial(Contest.Turn turn, ServerProcess server, Duration time) {
        this.turn = turn;
        this.server = server;
        seconds = Math.toIntExact(time.toSeconds());
    }

    void run() throws InterruptedException {
        try (Clients writer = Clients.connect(server.endpoint(), 1);
                Clients late = Clients.connect(server.endpoint(), 1)) {
            fill(writer);
            for (int round = 0; round < WARM_UP_ROUNDS; round++) {
                measure(writer, round != 1, WARM_UP_PUTS_PER_SECOND);
            }
            // Measured before and after, so that a trend does not favour either side.
            Cost earlier = measure(writer, false, PUTS_PER_SECOND);
            Cost with = measure(writer, true, PUTS_PER_SECOND);
            Cost later = measure(writer, false, PUTS_PER_SECOND);
            CompletableFuture<Void> catchUps = repeatCatchUps(late);
            Cost beside = measure(writer, true, PUTS_PER_SECOND);
            ended = true;
            catchUps.join();
            turn.read(Measure.PREVIOUS_CPU, with.cpuMs());
            turn.read(Measure.PREVIOUS_CPU_RATIO,
                    2 * with.cpuMs() / (earlier.cpuMs() + later.cpuMs()));
            turn.read(Measure.PREVIOUS_P99, beside.p99Ms());
            turn.read(Measure.PREVIOUS_P99_RATIO, beside.p99Ms() / with.p99Ms());
        }
    }

    private void fill(Clients writer) {
        for (int first = 0; first < PODS.keys(); first += FILL_BATCH) {
            IntStream.range(first, first + FILL_BATCH).mapToObj(pod -> put(writer, pod)).toList()
                    .forEach(AwaitedReply::await);
        }
        QuietKey.put(writer);
    }

    /// Puts a value that begins with the time. A fifth of the value is random, as in a real pod.
    private AwaitedReply<?> put(Clients writer, int pod) {
        byte[] noise = new byte[PODS.valueBytes() / 5];
        random.nextBytes(noise);
        ByteBuffer value = ByteBuffer.allocate(PODS.valueBytes());
        value.putLong(System.nanoTime()).put(noise).clear();
        return writer.caller(0).start(KvService.class, KvService::put, PutRequest.newBuilder()
                .setKey(PODS.key(pod)).setValue(ByteString.copyFrom(value)).build());
    }

    private CompletableFuture<Void> repeatCatchUps(Clients late) {
        return ended ? CompletableFuture.completedFuture(null)
                : QuietKey.catchUp(late.watches(0)).thenComposeAsync(_ -> repeatCatchUps(late),
                        CompletableFuture.delayedExecutor(
                                CATCH_UP_PAUSE_MS, TimeUnit.MILLISECONDS));
    }

    private Cost measure(Clients writer, boolean withPrevs, int rate) throws InterruptedException {
        int putCount = rate * seconds;
        Histogram agesNs = new ConcurrentHistogram(3);
        CountDownLatch missing = new CountDownLatch(WATCHERS * putCount);
        Consumer<WatchResponse> receiver = response -> response.getEventsList().forEach(event -> {
            long putNs = event.getKv().getValue().asReadOnlyByteBuffer().getLong();
            agesNs.recordValue(System.nanoTime() - putNs);
            if (event.hasPrevKv() == withPrevs) {
                missing.countDown();
            }
        });
        var allPods = List.of(WatchCreateRequest.newBuilder().setKey(PODS.key(0))
                .setRangeEnd(PODS.key(PODS.keys())).setPrevKv(withPrevs).build());
        try (Clients watchers = Clients.connect(server.endpoint(), WATCHERS)) {
            List<LastingWatch> watches = IntStream.range(0, WATCHERS)
                    .mapToObj(n -> LastingWatch.open(watchers.watches(n), allPods, receiver))
                    .toList();
            double before = server.costs().cpuSeconds();
            overwrite(writer, rate);
            boolean complete = missing.await(1, TimeUnit.MINUTES);
            watches.forEach(LastingWatch::requireOpen);
            if (!complete) {
                throw new IllegalStateException(missing.getCount() + " events are missing");
            }
            return new Cost((server.costs().cpuSeconds() - before) * 1e3 / putCount,
                    agesNs.getValueAtPercentile(99) / 1e6);
        }
    }

    private void overwrite(Clients writer, int rate) {
        List<AwaitedReply<?>> replies = new ArrayList<>();
        long startNs = System.nanoTime();
        for (int n = 0; n < rate * seconds; n++) {
            long dueNs = startNs + TimeUnit.SECONDS.toNanos(n) / rate;
            LockSupport.parkNanos(dueNs - System.nanoTime());
            replies.add(put(writer, random.nextInt(PODS.keys())));
            if (n >= MAX_IN_FLIGHT) {
                replies.get(n - MAX_IN_FLIGHT).await();
            }
        }
        replies.forEach(AwaitedReply::await);
    }
}
