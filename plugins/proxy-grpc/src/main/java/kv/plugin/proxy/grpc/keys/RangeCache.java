package kv.plugin.proxy.grpc.keys;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.RemovalCause;
import com.google.common.cache.RemovalNotification;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.spi.metrics.MetricRegistry;
import kv.plugin.proxy.grpc.member.Caller;

/// Caches responses to serializable reads. A response is used again for the same request by a
/// client with the same permissions. Thread-safe.
///
/// Writes through this proxy remove the cached responses that they change. The proxy does not see
/// other writes, so a response is used for one second at most.
public final class RangeCache {

    private static final int MAX_ENTRIES = 2_048;
    private static final int MAX_BYTES = 64 << 20;
    private static final Duration MAX_AGE = Duration.ofSeconds(1);
    private static final ByteString RANGES = ByteString.EMPTY;

    private final MetricRegistry.Gauge hits;
    private final MetricRegistry.Gauge misses;
    private final MetricRegistry.Gauge size;
    private final Cache<Question, RangeResponse> answers;
    /// The questions in `answers`, so that a write of one key need not look at all of them.
    /// Questions about ranges are under [#RANGES]. Guarded by this object's lock.
    private final SetMultimap<ByteString, Question> byKey = HashMultimap.create();

    /// The key of a cached response: the request, which is serializable, and the client's
    /// permissions.
    private record Question(Caller caller, RangeRequest request) {

        KeyRange range() {
            return new KeyRange(request.getKey(), request.getRangeEnd());
        }

        ByteString indexKey() {
            return request.getRangeEnd().isEmpty() ? request.getKey() : RANGES;
        }
    }

    /// @param nanoTime returns the current time, such as [System#nanoTime()]
    public RangeCache(LongSupplier nanoTime, MetricRegistry metrics) {
        Ticker time = new Ticker() {
            @Override
            public long read() {
                return nanoTime.getAsLong();
            }
        };
        // A cache has only one limit, so a least weight limits the number of entries.
        answers = CacheBuilder.newBuilder().concurrencyLevel(1).ticker(time).recordStats()
                .expireAfterWrite(MAX_AGE).maximumWeight(MAX_BYTES)
                .weigher((Question question, RangeResponse response) -> Math.max(
                        question.request().getSerializedSize() + response.getSerializedSize(),
                        MAX_BYTES / MAX_ENTRIES))
                .removalListener(this::onRemoval).build();
        hits = metrics.gauge("etcd_grpc_proxy_cache_hits_total",
                "Total number of cache hits", Map.of());
        misses = metrics.gauge("etcd_grpc_proxy_cache_misses_total",
                "Total number of cache misses", Map.of());
        size = metrics.gauge("etcd_grpc_proxy_cache_keys_total",
                "Total number of keys/ranges cached", Map.of());
    }

    /// Called by the thread that has changed the cache, which holds the lock.
    private void onRemoval(RemovalNotification<Question, RangeResponse> removal) {
        if (removal.getCause() != RemovalCause.REPLACED) {
            byKey.remove(removal.getKey().indexKey(), removal.getKey());
        }
    }

    private static Question question(Caller caller, RangeRequest request) {
        return new Question(caller, request.toBuilder().setSerializable(true).build());
    }

    /// Returns the cached response to a request; empty if there is none.
    synchronized Optional<RangeResponse> find(Caller caller, RangeRequest request) {
        RangeResponse response = answers.getIfPresent(question(caller, request));
        hits.set(answers.stats().hitCount());
        misses.set(answers.stats().missCount());
        return Optional.ofNullable(response);
    }

    synchronized void add(Caller caller, RangeRequest request, RangeResponse response) {
        Question question = question(caller, request);
        answers.put(question, response);
        if (answers.asMap().containsKey(question)) { // a response can exceed the whole cache
            byKey.put(question.indexKey(), question);
        }
        size.set(answers.size());
    }

    /// Removes the responses to all reads that contain keys which a write may have changed.
    synchronized void forget(KeyRange changed) {
        answers.cleanUp();
        List<Question> candidates = new ArrayList<>(
                changed.end().isEmpty() ? byKey.get(changed.key()) : byKey.values());
        if (changed.end().isEmpty()) {
            candidates.addAll(byKey.get(RANGES));
        }
        for (Question question : candidates) {
            if (question.range().overlaps(changed)) {
                answers.invalidate(question);
            }
        }
        size.set(answers.size());
    }
}
