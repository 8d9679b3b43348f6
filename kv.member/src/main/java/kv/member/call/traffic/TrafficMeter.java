package kv.member.call.traffic;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import kv.api.method.ElectionMethods;
import kv.api.method.LockMethods;
import kv.api.report.ClientsReport;
import kv.api.report.SlowRequestsReport;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.loop.Clock;

/// Counts the client requests of the last 10 to 20 seconds, and collects the slow ones. Any thread.
///
/// Each event loop counts in a shard of its own, whose lock only its calls and a report take. A
/// shard has the numbers of two periods, and the next request or report drops outdated ones.
public final class TrafficMeter {
    static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(10);
    /// The methods that wait for other clients, so that their duration says nothing about the
    /// member.
    private static final Set<String> BLOCKING_METHODS =
            Set.of(LockMethods.LOCK.fullName(), ElectionMethods.CAMPAIGN.fullName());

    private final Clock clock;
    private final long originNs;
    private final SlowRequestGroups slowRequests;
    private final List<Shard> shards;
    private final AtomicInteger threadCount = new AtomicInteger();
    private final ThreadLocal<Integer> shardOfThread = new ThreadLocal<>();

    /// @param loops the number of event loops
    /// @param slowNs a request that takes longer is slow
    public TrafficMeter(Clock clock, int loops, long slowNs) {
        this.clock = clock;
        originNs = clock.nowNs();
        slowRequests = new SlowRequestGroups(clock, slowNs);
        shards = Stream.generate(Shard::new).limit(loops + 1).toList();
    }

    /// The shard for a call that arrives on this thread. Virtual threads share the first one.
    public Shard shard() {
        if (Thread.currentThread().isVirtual()) {
            return shards.getFirst();
        }
        Integer index = shardOfThread.get();
        if (index == null) {
            index = Math.floorMod(threadCount.incrementAndGet(), shards.size());
            shardOfThread.set(index);
        }
        return shards.get(index);
    }

    /// The report on clients.
    ///
    /// @param watchers the counts of the watchers that exist now
    public ClientsReport clientsReport(TrafficCounts watchers) {
        long nowNs = clock.nowNs();
        return new ClientsReport(windowNs(nowNs), mergeShards(nowNs).report(), watchers.report());
    }

    private TrafficCounts mergeShards(long nowNs) {
        var all = new TrafficCounts();
        shards.forEach(shard -> shard.addTo(all, nowNs));
        return all;
    }

    private long windowNs(long nowNs) {
        long ageNs = nowNs - originNs;
        return Math.min(ageNs, PERIOD_NS + ageNs % PERIOD_NS);
    }

    /// Registers the metrics. They name no client, because they can be read without a login.
    public void registerMetrics(MetricRegistry metrics) {
        metrics.gauge("kvd_client_load", "Requests plus KiB a second of all clients, in the last 10"
                + " to 20 seconds.", Map.of(), () -> perSecond(TrafficCounts::load));
        String help = "The part of kvd_client_load of the heaviest user or address.";
        metrics.gauge("kvd_heaviest_client_load", help, Map.of("kind", "user"),
                () -> perSecond(TrafficCounts::loadOfHeaviestUser));
        metrics.gauge("kvd_heaviest_client_load", help, Map.of("kind", "address"),
                () -> perSecond(TrafficCounts::loadOfHeaviestAddress));
    }

    private double perSecond(ToDoubleFunction<TrafficCounts> load) {
        long nowNs = clock.nowNs();
        return load.applyAsDouble(mergeShards(nowNs)) * TimeUnit.SECONDS.toNanos(1)
                / Math.max(1, windowNs(nowNs));
    }

    /// Discards the traffic counted so far.
    public void clear() {
        shards.forEach(Shard::clear);
    }

    /// The report on slow requests.
    public SlowRequestsReport slowRequestsReport() {
        return slowRequests.report();
    }

    /// The traffic counters of one event loop.
    public final class Shard {
        /// The counts of the current period. Like `previous`, null until the first request.
        private TrafficCounts current;
        private TrafficCounts previous;
        private long periodEndNs = originNs;

        private Shard() {
        }

        /// Counts a unary call that has just ended.
        public void countCall(TrafficSource source, String method, long receivedBytes,
                long sentBytes, boolean failed, StageTimes stages) {
            long tookNs = BLOCKING_METHODS.contains(method) ? 0 : stages.totalNs();
            synchronized (this) {
                countsAt(stages.stageStartNs())
                        .add(source, 1, receivedBytes, sentBytes, tookNs, failed);
            }
            if (tookNs > slowRequests.thresholdNs()) {
                slowRequests.add(source, method, stages);
            }
        }

        /// Counts messages of a stream.
        public synchronized void countMessages(TrafficSource source, int requests,
                long receivedBytes, long sentBytes, boolean failed) {
            countsAt(clock.nowNs()).add(source, requests, receivedBytes, sentBytes, 0, failed);
        }

        private synchronized void addTo(TrafficCounts all, long nowNs) {
            if (current != null) {
                countsAt(nowNs);
                all.addAll(previous);
                all.addAll(current);
            }
        }

        private synchronized void clear() {
            current = null;
            previous = null;
        }

        private TrafficCounts countsAt(long nowNs) {
            if (current == null) {
                current = new TrafficCounts();
                previous = new TrafficCounts();
            }
            if (nowNs - periodEndNs >= 0) {
                long skipped = (nowNs - periodEndNs) / PERIOD_NS;
                periodEndNs += (skipped + 1) * PERIOD_NS;
                TrafficCounts ended = current;
                current = previous;
                previous = ended;
                current.clear();
                if (skipped > 0) {
                    previous.clear();
                }
            }
            return current;
        }
    }
}
