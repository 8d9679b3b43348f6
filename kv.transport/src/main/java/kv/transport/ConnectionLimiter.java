package kv.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import kv.api.spi.metrics.MetricRegistry;
import kv.transport.netty.IdleMark;

/// Keeps the connections of a listener within its own limit and the [DescriptorBudget]. A full
/// listener stops accepting, so new clients wait in the kernel's queue.
///
/// A listener with many connections is checked once a second. If it is full, it closes those that
/// have not begun a protocol or have had an [IdleMark] for some seconds, so that they keep nobody
/// waiting. If the process needs descriptors back, it also closes the newest.
///
/// Runs in the server channel's pipeline, before Netty's own acceptor. Connections close on other
/// event loops, and the checks run on yet another thread.
final class ConnectionLimiter extends ChannelInboundHandlerAdapter {

    /// The checks that a connection may be silent for.
    static final int SILENT_CHECKS = 5;

    private final int limit;
    private final DescriptorBudget budget;
    private final Executor inASecond;
    private final ListenerReporter report;
    private final Map<Channel, Accepted> open = new ConcurrentHashMap<>();
    private final AtomicBoolean checking = new AtomicBoolean();
    private final AtomicLong checks = new AtomicLong();
    private long accepted;

    /// @param number a newer connection has a higher one
    /// @param checks the checks that had run before it
    private record Accepted(Channel channel, long number, long checks) {
    }

    ConnectionLimiter(ListenerConfig config, MetricRegistry metrics) {
        this(config, metrics, DescriptorBudget.PROCESS,
                check -> GlobalEventExecutor.INSTANCE.schedule(check, 1, TimeUnit.SECONDS));
    }

    ConnectionLimiter(ListenerConfig config, MetricRegistry metrics, DescriptorBudget budget,
            Executor inASecond) {
        this.limit = config.limits().maxConnections();
        this.budget = budget;
        this.inASecond = inASecond;
        this.report = new ListenerReporter(config, metrics, budget.files().limit());
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        Channel server = ctx.channel();
        Channel child = (Channel) message;
        report.onAccept();
        budget.onConnectionOpen();
        open.put(child, new Accepted(child, accepted++, checks.get()));
        if (hasMany() && checking.compareAndSet(false, true)) {
            budget.measureOtherDescriptors();
            inASecond.execute(() -> check(server));
        }
        adjust(server);
        child.closeFuture().addListener(future -> leave(server, child));
        ctx.fireChannelRead(message);
    }

    private void leave(Channel server, Channel child) {
        report.onClose();
        budget.onConnectionClose();
        open.remove(child);
        adjust(server);
    }

    private boolean hasMany() {
        return open.size() >= Math.min(limit, budget.files().minConnectionsPerPort());
    }

    private boolean isFull() {
        return open.size() >= limit || hasMany() && !budget.hasHeadroom();
    }

    /// Pauses or resumes accepting. Another thread may do the opposite at the same time, so the
    /// last to act must see that its reason still holds.
    private void adjust(Channel server) {
        while (server.isOpen()) {
            boolean full = isFull();
            if (full && server.config().isAutoRead()) {
                report.onAcceptPaused(open.size(), open.size() >= limit);
            }
            server.config().setAutoRead(!full);
            report.setFull(full);
            if (full == isFull()) {
                return;
            }
        }
    }

    private void check(Channel server) {
        checks.incrementAndGet();
        budget.measureOtherDescriptors();
        if (isFull()) {
            report.onFullForASecond();
            makeRoom();
        }
        adjust(server);
        checking.set(false);
        if (server.isOpen() && hasMany() && checking.compareAndSet(false, true)) {
            inASecond.execute(() -> check(server));
        }
    }

    private void makeRoom() {
        int excess = Math.min(budget.excessConnectionCount(),
                open.size() - budget.files().minConnectionsPerPort());
        Map<Boolean, List<Accepted>> bySilence =
                open.values().stream().collect(Collectors.partitioningBy(this::staysSilent));
        List<Accepted> silent = bySilence.get(true);
        List<Accepted> newest = excess <= silent.size() ? List.of() : bySilence.get(false).stream()
                .sorted(Comparator.comparingLong(Accepted::number).reversed())
                .limit(excess - silent.size()).toList();
        report.onEviction(silent.size(), newest.size());
        silent.forEach(ConnectionLimiter::close);
        newest.forEach(ConnectionLimiter::close);
    }

    /// Called once in a check for each connection.
    private boolean staysSilent(Accepted one) {
        return IdleMark.age(one.channel()) > SILENT_CHECKS
                || checks.get() - one.checks() > SILENT_CHECKS
                        && one.channel().pipeline().get(Detector.class) != null;
    }

    /// Closes the socket itself, because a protocol would first wait for its calls or its client.
    private static void close(Accepted one) {
        if (one.channel().isRegistered()) {
            ChannelHandlerContext first = one.channel().pipeline().firstContext();
            (first == null ? one.channel() : first).close();
        }
    }
}
