package kv.bench.cores;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerProcess;
import kv.bench.large.BulkLoad;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LastingWatch;
import kv.bench.load.LoadPlan;
import kv.bench.load.LoadResult;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;

/// Measures the work that each event loop repeats for its watchers, with 4 and with 64 processors.
/// Each watcher has a connection of its own.
record ProcessorsTrial(Contest.Turn turn, ServerProcess server, Duration time) {

    private static final KeySpace HISTORY = new KeySpace(100_000, 16, 200);
    private static final int RESUMING_WATCHERS = 128;
    private static final int RESUME_ROUNDS = 5;
    private static final int IDLE_WATCHERS = 200;
    private static final int PUTS_PER_SECOND = 300;

    void run() throws IOException, InterruptedException {
        try (Clients writer = Clients.connect(server.endpoint(), 1)) {
            new BulkLoad(writer, turn.progress()).keys(HISTORY);
            QuietKey.put(writer);
        }
        // The resumptions come first, because the puts lengthen the history.
        double few = resumeSeconds(4);
        double many = resumeSeconds(64);
        turn.read(Measure.CORES_RESUME_CPU, many);
        turn.read(Measure.CORES_RESUME_RATIO, many / few);
        few = putMillis(4);
        many = putMillis(64);
        turn.read(Measure.CORES_PUT_CPU, many);
        turn.read(Measure.CORES_PUT_RATIO, many / few);
    }

    /// The median CPU time of a round. The first rounds include the work of Java's compiler.
    private double resumeSeconds(int processors) throws IOException, InterruptedException {
        server.restartWithProcessors(processors);
        try (Clients clients = Clients.connect(server.endpoint(), RESUMING_WATCHERS)) {
            return IntStream.range(0, RESUME_ROUNDS).mapToDouble(round -> resumeAll(clients))
                    .sorted().toArray()[RESUME_ROUNDS / 2];
        }
    }

    private double resumeAll(Clients clients) {
        double before = server.costs().cpuSeconds();
        IntStream.range(0, RESUMING_WATCHERS).mapToObj(n -> QuietKey.catchUp(clients.watches(n)))
                .toList().forEach(CompletableFuture::join);
        return server.costs().cpuSeconds() - before;
    }

    private double putMillis(int processors) throws IOException, InterruptedException {
        server.restartWithProcessors(processors);
        var idle = List.of(WatchCreateRequest.newBuilder().setKey(QuietKey.KEY).build());
        try (Clients watchers = Clients.connect(server.endpoint(), IDLE_WATCHERS);
                Clients writer = Clients.connect(server.endpoint(), 1)) {
            List<LastingWatch> watches = IntStream.range(0, IDLE_WATCHERS)
                    .mapToObj(n -> LastingWatch.open(watchers.watches(n), idle, response -> { }))
                    .toList();
            put(writer, 0);
            double before = server.costs().cpuSeconds();
            LoadResult puts = put(writer, PUTS_PER_SECOND);
            watches.forEach(LastingWatch::requireOpen);
            return (server.costs().cpuSeconds() - before) * 1e3 / puts.answered();
        }
    }

    /// @param rate 0 for the highest rate, which warms the server up
    private LoadResult put(Clients writer, int rate) {
        return LoadRun.of(writer,
                new LoadPlan(Operation.PUT, HISTORY, 1, rate, Duration.ZERO, time), () -> { })
                .requireNoFailure();
    }
}
