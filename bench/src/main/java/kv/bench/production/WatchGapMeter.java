package kv.bench.production;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.KvService;
import kv.api.service.WatchService;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LastingWatch;
import kv.bench.load.LoadPlan;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;

/// Measures the longest time without an event on a watch whose key changes every 10 ms, while its
/// connection also has two large ranges in flight. An instance is used for one run.
final class WatchGapMeter {

    private static final KeySpace WATCHED_KEY = new KeySpace(1, 16, 64);
    private static final int PUTS_PER_SECOND = 100;
    private static final int CONCURRENT_RANGES = 2;

    private final Clients reader;
    private final RangeRequest range;
    private long lastEventNs;
    private long longestGapNs;
    private volatile boolean ended;

    /// @param reader the single connection that the watch and the ranges share
    /// @param space the stored keys, which each range reads
    WatchGapMeter(Clients reader, KeySpace space) {
        this.reader = reader;
        this.range = RangeRequest.newBuilder()
                .setKey(space.key(0)).setRangeEnd(space.key(space.keys())).build();
    }

    double measureLongestGapMs(TrialEnvironment env, Clients writer, Duration time) {
        LastingWatch watch = LastingWatch.open(reader.first(WatchService.class),
                List.of(WatchCreateRequest.newBuilder().setKey(WATCHED_KEY.key(0)).build()),
                this::onResponse);
        List<CompletableFuture<Void>> ranges =
                Stream.generate(this::repeatRanges).limit(CONCURRENT_RANGES).toList();
        try {
            env.requireFewFailures(LoadRun.of(writer, new LoadPlan(Operation.PUT, WATCHED_KEY,
                    PUTS_PER_SECOND, PUTS_PER_SECOND, Duration.ZERO, time), () -> { }));
            watch.requireOpen();
            return endGap() / 1e6;
        } finally {
            ended = true;
            ranges.forEach(CompletableFuture::join);
        }
    }

    private CompletableFuture<Void> repeatRanges() {
        return ended ? CompletableFuture.completedFuture(null)
                : reader.caller(0).start(KvService.class, KvService::range, range).future()
                        .thenCompose(response -> repeatRanges());
    }

    private synchronized void onResponse(WatchResponse response) {
        if (response.getCreated()) {
            lastEventNs = System.nanoTime();
        } else if (response.getEventsCount() > 0) {
            endGap();
        }
    }

    /// Ends the current gap between events, and returns the longest gap so far, in nanoseconds.
    private synchronized long endGap() {
        long now = System.nanoTime();
        longestGapNs = Math.max(longestGapNs, now - lastEventNs);
        lastEventNs = now;
        return longestGapNs;
    }
}
