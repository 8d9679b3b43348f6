package kv.server.port;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import kv.api.report.ShortagesReport;
import kv.api.spi.memory.MemoryBudget;
import kv.api.spi.memory.Refusals;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.call.local.LocalCall;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import kv.store.memory.MemoryShare;
import kv.transport.Listener;
import kv.transport.netty.ConnectionMemory;

/// Keeps a member's connections, streams and watchers within the heap that its data leaves, and
/// shows their usage, limits and refusals. One thread adjusts the limits; any may read them.
///
/// The data comes first. A member must store whatever the cluster commits, while a client can go to
/// another member.
public final class ClientCapacity {

    private final MemberMemory memory;
    private final MemoryBudget watchers;
    private final ConnectionMemory connections;
    private final List<Listener> listeners;
    private final List<Shortage> shortages = new ArrayList<>();
    /// The part of the watchers' share that the data occupies.
    private volatile long withheldWatcherBytes;

    /// @param listeners all listeners that count their connections in `connections`
    /// @param overload the calls that the member had no time for, by their kind
    public ClientCapacity(MemberMemory memory, ConnectionMemory connections,
            List<Listener> listeners, Map<String, Refusals> overload) {
        this.memory = memory;
        this.watchers = memory.budget(MemoryShare.WATCHERS);
        this.connections = connections;
        this.listeners = List.copyOf(listeners);
        shortages.add(Shortage.ofRoom("connections", connections.connectionRefusals()));
        shortages.add(Shortage.ofRoom("streams", connections.streamRefusals()));
        shortages.add(Shortage.ofRoom("watchers", memory.watcherHoldings().refusals()));
        shortages.add(Shortage.ofRoom("leases", memory.leaseHoldings().refusals()));
        new TreeMap<>(overload).forEach(
                (kind, refusals) -> shortages.add(Shortage.ofTime(kind, refusals)));
    }

    /// Registers the metrics, and adjusts the limits now and every second until `timer` ends.
    public void start(MetricRegistry metrics, ScheduledExecutorService timer) {
        adjustLimits();
        timer.scheduleWithFixedDelay(this::onSecond, 1, 1, TimeUnit.SECONDS);
        register(metrics, "connections", this::connectionCount, this::connectionLimit);
        register(metrics, "streams", connections::streamCount, this::streamLimit);
        register(metrics, "watchers", memory.watcherHoldings()::total, this::watcherLimitBytes);
        shortages.forEach(shortage -> shortage.registerMetrics(metrics));
    }

    /// Creates the call `/kvd/shortages`. Only root may make it, because it names other clients.
    public LocalCall shortagesCall() {
        return LocalCall.forRoot(ShortagesReport.CALL, (request, user) -> {
            Map<String, String> holders = new TreeMap<>();
            for (Shortage shortage : shortages) {
                shortage.largestHolder().ifPresent(name -> holders.put(shortage.resource(), name));
            }
            return new ShortagesReport(holders);
        });
    }

    void onSecond() {
        adjustLimits();
        shortages.forEach(Shortage::onSecond);
    }

    void adjustLimits() {
        MemoryPlan plan = memory.plan();
        long freeDataBytes = memory.freeDataBytes();
        memory.setBorrowedDataBytes(plan.borrowedDataBytes(
                connections.usedConnectionBytes(), connections.usedStreamBytes()));
        connections.resize(plan.connectionBytes(freeDataBytes), plan.streamBytes(freeDataBytes));

        // The data may have been stored before the watchers were given a part of its share.
        long withheldBytes = Math.clamp(-freeDataBytes, 0, plan.extraWatcherBytes());
        if (withheldBytes > withheldWatcherBytes) {
            watchers.take(withheldBytes - withheldWatcherBytes);
        } else {
            watchers.release(withheldWatcherBytes - withheldBytes);
        }
        withheldWatcherBytes = withheldBytes;
    }

    /// Assumes that one connection opens all streams, and that gets only half of the pool.
    long streamLimit() {
        return connections.streamPoolSize() / 2;
    }

    long watcherLimitBytes() {
        return watchers.limitBytes() - withheldWatcherBytes;
    }

    private long connectionCount() {
        return listeners.stream().mapToLong(Listener::connections).sum();
    }

    /// Assumes that further clients come to the listener with the least room.
    private long connectionLimit() {
        return connectionCount()
                + listeners.stream().mapToLong(Listener::freeConnections).min().orElse(0);
    }

    private static void register(
            MetricRegistry metrics, String resource, DoubleSupplier used, DoubleSupplier limit) {
        Map<String, String> labels = Map.of("resource", resource);
        metrics.gauge("kvd_client_capacity_used",
                "The connections, the streams, or the bytes of watchers that clients have here.",
                labels, used);
        metrics.gauge("kvd_client_capacity_limit",
                "The connections, the streams, or the bytes of watchers that fit here now.",
                labels, limit);
    }
}
