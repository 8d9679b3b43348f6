package kv.bench.production;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.WatchService;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LoadPlan;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;
import kv.bench.load.Responses;

/// Measures the longest time without an event on a watch whose key changes every 10 ms, while its
/// connection also has two large ranges in flight. An instance is used for one run.
final class EventGap {

    private static final KeySpace WATCHED = new KeySpace(1, 16, 64);
    private static final int PUTS_PER_SECOND = 100;
    private static final int RANGES = 2;
    private static final long PATIENCE_S = 30;

    private final Clients reader;
    private final RangeRequest range;
    private final CompletableFuture<Void> created = new CompletableFuture<>();
    private long lastNs;
    private long gapNs;
    private volatile boolean ended;

    /// @param reader the single connection that the watch and the ranges share
    /// @param space the stored keys, which each range reads
    EventGap(Clients reader, KeySpace space) {
        this.reader = reader;
        this.range = RangeRequest.newBuilder()
                .setKey(space.key(0)).setRangeEnd(space.key(space.keys())).build();
    }

    double longestMillis(Site site, Clients writer, Duration time) {
        reader.first(WatchService.class).watch(ClientCall.unlimited(), new Responses<>(this::seen))
                .next(WatchRequest.newBuilder().setCreateRequest(
                        WatchCreateRequest.newBuilder().setKey(WATCHED.key(0))).build());
        created.orTimeout(PATIENCE_S, TimeUnit.SECONDS).join();
        List<CompletableFuture<Void>> ranges = Stream.generate(this::ranges).limit(RANGES).toList();
        try {
            site.accept(LoadRun.of(writer, new LoadPlan(Operation.PUT, WATCHED, PUTS_PER_SECOND,
                    PUTS_PER_SECOND, Duration.ZERO, time), () -> { }));
            return mark() / 1e6;
        } finally {
            ended = true;
            ranges.forEach(CompletableFuture::join);
        }
    }

    private CompletableFuture<Void> ranges() {
        return ended ? CompletableFuture.completedFuture(null)
                : reader.caller(0).start(KvService.class, KvService::range, range).future()
                        .thenCompose(response -> ranges());
    }

    private synchronized void seen(WatchResponse response) {
        if (response.getCreated()) {
            lastNs = System.nanoTime();
            created.complete(null);
        } else if (response.getEventsCount() > 0) {
            mark();
        }
    }

    /// Ends the current gap between events, and returns the longest gap so far, in nanoseconds.
    private synchronized long mark() {
        long now = System.nanoTime();
        gapNs = Math.max(gapNs, now - lastNs);
        lastNs = now;
        return gapNs;
    }
}
