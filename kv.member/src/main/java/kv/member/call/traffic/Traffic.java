package kv.member.call.traffic;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kv.api.method.ElectionMethods;
import kv.api.method.LockMethods;
import kv.member.loop.Clock;

/// The requests of the last 10 to 20 seconds, and the slow ones. Any thread.
///
/// Each event loop counts in a shard of its own, whose lock only its calls and a report take. A
/// shard has the numbers of two periods, and the next request or report drops outdated ones.
public final class Traffic {
    static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(10);
    /// These wait for other clients, so their time says nothing about the member.
    private static final Set<String> IDLING =
            Set.of(LockMethods.LOCK.fullName(), ElectionMethods.CAMPAIGN.fullName());

    private final Clock clock;
    private final long originNs;
    private final SlowGroups slow;
    private final List<Shard> shards;
    private final AtomicInteger threads = new AtomicInteger();
    private final ThreadLocal<Integer> shardOfThread = new ThreadLocal<>();

    /// @param loops the number of event loops
    /// @param slowNs a request that takes longer is slow
    public Traffic(Clock clock, int loops, long slowNs) {
        this.clock = clock;
        originNs = clock.nowNs();
        slow = new SlowGroups(clock, slowNs);
        shards = Stream.generate(Shard::new).limit(loops + 1).toList();
    }

    /// The shard for a call that arrives on this thread. Virtual threads share the first one.
    public Shard shard() {
        if (Thread.currentThread().isVirtual()) {
            return shards.getFirst();
        }
        Integer index = shardOfThread.get();
        if (index == null) {
            index = Math.floorMod(threads.incrementAndGet(), shards.size());
            shardOfThread.set(index);
        }
        return shards.get(index);
    }

    /// The report on clients.
    ///
    /// @param watchers those that exist now
    public JsonObject clients(Counts watchers) {
        long nowNs = clock.nowNs();
        var all = new Counts();
        shards.forEach(shard -> shard.addTo(all, nowNs));
        long ageNs = nowNs - originNs;
        var json = new JsonObject();
        json.addProperty("period_ns", Math.min(ageNs, PERIOD_NS + ageNs % PERIOD_NS));
        json.add("requests", all.json());
        json.add("watchers", watchers.json());
        return json;
    }

    /// Drops the numbers so far.
    public void clear() {
        shards.forEach(Shard::clear);
    }

    /// The report on slow requests.
    public JsonObject slow() {
        return slow.json();
    }

    /// The numbers of one event loop.
    public final class Shard {
        /// Both are null until the first request.
        private Counts current;
        private Counts previous;
        private long endNs = originNs;

        private Shard() {
        }

        /// Counts a unary call that has just ended.
        public void countCall(Source source, String method, long receivedBytes, long sentBytes,
                boolean failed, StageTimes stages) {
            long tookNs = IDLING.contains(method) ? 0 : stages.totalNs();
            synchronized (this) {
                at(stages.sinceNs()).add(source, 1, receivedBytes, sentBytes, tookNs, failed);
            }
            if (tookNs > slow.limitNs()) {
                slow.add(source, method, stages);
            }
        }

        /// Counts messages of a stream.
        public synchronized void countMessages(
                Source source, int requests, long receivedBytes, long sentBytes, boolean failed) {
            at(clock.nowNs()).add(source, requests, receivedBytes, sentBytes, 0, failed);
        }

        private synchronized void addTo(Counts all, long nowNs) {
            if (current != null) {
                at(nowNs);
                all.addAll(previous);
                all.addAll(current);
            }
        }

        private synchronized void clear() {
            current = null;
            previous = null;
        }

        private Counts at(long nowNs) {
            if (current == null) {
                current = new Counts();
                previous = new Counts();
            }
            if (nowNs - endNs >= 0) {
                long skipped = (nowNs - endNs) / PERIOD_NS;
                endNs += (skipped + 1) * PERIOD_NS;
                Counts ended = current;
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
