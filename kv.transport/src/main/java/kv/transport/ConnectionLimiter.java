package kv.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import kv.api.spi.metrics.MetricRegistry;
import kv.transport.netty.ConnectionMemory;
import kv.transport.netty.IdleMark;

/// Keeps the connections of a listener within its own limit, the [ConnectionMemory] and the
/// [DescriptorBudget]. A full listener stops accepting, so new clients wait in the kernel's queue.
///
/// If only the memory is used up, an operator must still get in to delete data. So the listener has
/// a reserve for connections from this machine, which include those of the member's console. While
/// the reserve has room, the listener keeps accepting, and closes other connections at once.
///
/// The last tenth of the room is for addresses with few connections. A listener learns an address
/// only by accepting, so it closes the connections of the other addresses at once.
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
    private static final int RESERVE_CONNECTIONS = 16;
    /// The estimated heap of an idle gRPC connection with two streams. BoringSSL needs as much
    /// as Java's TLS, but a part of that is outside the heap.
    private static final int PLAIN_CONNECTION_BYTES = 8 << 10;
    private static final int TLS_CONNECTION_BYTES = 14 << 10;
    private static final int MUTUAL_TLS_CONNECTION_BYTES = 20 << 10;

    private final int limit;
    private final ConnectionMemory memory;
    private final int connectionBytes;
    private final DescriptorBudget budget;
    private final Executor inASecond;
    private final ListenerReporter report;
    private final Map<Channel, Accepted> open = new ConcurrentHashMap<>();
    private final Set<Channel> inReserve = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean checking = new AtomicBoolean();
    private final AtomicLong checks = new AtomicLong();
    private long accepted;
    /// The last client that was refused because its address has many connections; null at first.
    private volatile SocketAddress lastRefusedPeer;

    /// @param number a newer connection has a higher one
    /// @param checks the checks that had run before it
    private record Accepted(Channel channel, long number, long checks) {
    }

    ConnectionLimiter(ListenerConfig config, MetricRegistry metrics, ConnectionMemory memory) {
        this(config, metrics, memory, DescriptorBudget.PROCESS,
                check -> GlobalEventExecutor.INSTANCE.schedule(check, 1, TimeUnit.SECONDS));
    }

    ConnectionLimiter(ListenerConfig config, MetricRegistry metrics, ConnectionMemory memory,
            DescriptorBudget budget, Executor inASecond) {
        this.limit = config.limits().maxConnections();
        this.memory = memory;
        this.connectionBytes = connectionBytes(config);
        this.budget = budget;
        this.inASecond = inASecond;
        this.report = new ListenerReporter(config, metrics, budget.files().limit());
    }

    private static int connectionBytes(ListenerConfig config) {
        if (config.tls().isEmpty()) {
            return PLAIN_CONNECTION_BYTES;
        }
        return config.tls().orElseThrow().asksClients()
                ? MUTUAL_TLS_CONNECTION_BYTES : TLS_CONNECTION_BYTES;
    }

    /// The number of further connections that fit within all limits now.
    long freeCount() {
        if (!checking.get()) {
            budget.measureOtherDescriptors();
        }
        return Math.max(0, Math.min(freeCountInMemory(), budget.headroomCount()));
    }

    private long freeCountInMemory() {
        return Math.min(limit - open.size(), memory.freeConnectionBytes() / connectionBytes);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        Channel child = (Channel) message;
        if (memory.freeConnectionBytes() >= connectionBytes) {
            admitUnlessAddressHasMany(ctx, child);
        } else if (isFromThisMachine(child)) {
            inReserve.add(child);
            admit(ctx, child, 0);
        } else {
            report.onRefusalForMemory();
            refuse(ctx.channel(), child);
        }
    }

    private void admitUnlessAddressHasMany(ChannelHandlerContext ctx, Channel child) {
        if (ConnectionMemory.hasAddressOfThisMachine(child) || hasRoomFor(child.remoteAddress())) {
            admit(ctx, child, connectionBytes);
        } else {
            lastRefusedPeer = child.remoteAddress();
            refuse(ctx.channel(), child);
        }
    }

    private boolean hasRoomFor(SocketAddress peer) {
        long freeDescriptors = Math.max(
                budget.headroomCount(), budget.files().minConnectionsPerPort() - open.size());
        long freeCount = Math.max(0, Math.min(freeCountInMemory(), freeDescriptors));
        return memory.leavesRoomForOthers(peer, freeCount);
    }

    private void refuse(Channel server, Channel child) {
        memory.connectionRefusals().record();
        child.unsafe().closeForcibly(); // the channel has no event loop yet
        adjust(server);
    }

    private static boolean isFromThisMachine(Channel child) {
        return ConnectionMemory.hasAddressOfThisMachine(child)
                || ((InetSocketAddress) child.remoteAddress()).getAddress().isLoopbackAddress();
    }

    private void admit(ChannelHandlerContext ctx, Channel child, int countedBytes) {
        Channel server = ctx.channel();
        report.onAccept();
        budget.onConnectionOpen();
        var connection = new Accepted(child, accepted++, checks.get());
        open.put(child, connection);
        memory.add(child, countedBytes, () -> {
            report.onEvictionForMemory();
            close(connection);
        });
        if (hasMany() && !checking.get()) {
            budget.measureOtherDescriptors();
        }
        adjust(server);
        child.closeFuture().addListener(future -> leave(server, child));
        ctx.fireChannelRead(child);
    }

    private void leave(Channel server, Channel child) {
        report.onClose();
        budget.onConnectionClose();
        open.remove(child);
        inReserve.remove(child);
        adjust(server);
    }

    private boolean hasMany() {
        return open.size() >= Math.min(limit, budget.files().minConnectionsPerPort());
    }

    private boolean isFull() {
        return freeCountInMemory() <= 0 || lacksDescriptors();
    }

    /// A refused address counts like a full listener, because all clients of a load balancer have
    /// the same address.
    private boolean refusesClients() {
        return isFull() || lastRefusedPeer != null && !hasRoomFor(lastRefusedPeer);
    }

    private boolean lacksDescriptors() {
        return hasMany() && !budget.hasHeadroom();
    }

    private boolean mustPause() {
        return open.size() >= limit || lacksDescriptors()
                || isFull() && inReserve.size() >= RESERVE_CONNECTIONS;
    }

    /// Pauses or resumes accepting. Another thread may do the opposite at the same time, so the
    /// last to act must see that its reason still holds. Also schedules the next check, which a
    /// paused listener needs to notice that memory or descriptors have become free.
    private void adjust(Channel server) {
        while (server.isOpen()) {
            boolean full = refusesClients();
            boolean paused = mustPause();
            if (paused && server.config().isAutoRead()) {
                report.onAcceptPaused(open.size(), freeCountInMemory() <= 0);
            }
            server.config().setAutoRead(!paused);
            report.setFull(full);
            if (full == refusesClients() && paused == mustPause()) {
                if ((full || paused || hasMany()) && checking.compareAndSet(false, true)) {
                    inASecond.execute(() -> check(server));
                }
                return;
            }
        }
    }

    private void check(Channel server) {
        checks.incrementAndGet();
        budget.measureOtherDescriptors();
        if (mustPause()) {
            memory.connectionRefusals().record(); // the clients that wait cannot be counted
        }
        if (refusesClients()) {
            report.onFullForASecond();
            makeRoom(isFull() ? open.values() : ofAddressesWithoutRoom());
        }
        checking.set(false);
        adjust(server);
    }

    /// Other addresses still have room, so their idle connections stay open.
    private List<Accepted> ofAddressesWithoutRoom() {
        return open.values().stream()
                .filter(one -> !hasRoomFor(one.channel().remoteAddress())).toList();
    }

    private void makeRoom(Collection<Accepted> candidates) {
        int excess = Math.min(budget.excessConnectionCount(),
                open.size() - budget.files().minConnectionsPerPort());
        Map<Boolean, List<Accepted>> bySilence =
                candidates.stream().collect(Collectors.partitioningBy(this::staysSilent));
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
