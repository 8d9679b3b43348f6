package kv.plugin.proxy.tcp;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.MaxMessagesRecvByteBufAllocator;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kv.api.spi.program.ProgramLog;
import kv.net.RefusalLog;
import kv.transport.netty.EventLoops;

/// Accepts the gateway's clients. While the gateway is full, new ones wait in the system's queue.
/// Confined to the event loop of its socket.
final class Acceptor extends ChannelInboundHandlerAdapter {

    private static final int BACKLOG = 1024;
    private static final long RETRY_MS = 100;
    private static final String FULL = "the gateway is full, so new connections wait";

    private final ServerSocketChannel socket;
    private final Consumer<Channel> onClient;
    private final ProgramLog log;
    private final RefusalLog repeats = new RefusalLog(System.getLogger(Gateway.class.getName()));
    private int room;

    /// @param room the most clients at a time
    /// @param onClient gets each new connection, which has no event loop yet
    Acceptor(EventLoops loops, int room, Consumer<Channel> onClient, ProgramLog log) {
        this.room = room;
        this.onClient = onClient;
        this.log = log;
        socket = loops.epoll() ? new EpollServerSocketChannel() : new NioServerSocketChannel();
        socket.config().setBacklog(BACKLOG).setReuseAddress(true).setAutoRead(false);
        // With NIO, Netty would accept several clients before it reports the first.
        socket.config().<MaxMessagesRecvByteBufAllocator>getRecvByteBufAllocator()
                .maxMessagesPerRead(1);
        loops.group().register(socket).syncUninterruptibly();
    }

    /// Binds the socket, and begins to accept clients. Any other thread.
    ///
    /// @return the port
    int listen(InetSocketAddress address) throws IOException {
        socket.pipeline().addLast(this);
        ChannelFuture bound = socket.bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(bound.cause().getMessage(), bound.cause());
        }
        socket.eventLoop().execute(this::acceptIfRoom);
        return socket.localAddress().getPort();
    }

    /// Releases the address. Any other thread.
    void close() {
        socket.close().awaitUninterruptibly();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object client) {
        room--;
        acceptIfRoom();
        if (room == 0 && repeats.isNew(FULL)) {
            log.warn(FULL, "next-step",
                    "find the client that holds them, or raise the limit for open files or memory");
        }
        onClient.accept((Channel) client);
    }

    /// Called when a client and its connection to an endpoint are closed. Any thread.
    void onClientEnd() {
        socket.eventLoop().execute(() -> {
            room++;
            acceptIfRoom();
        });
    }

    private void acceptIfRoom() {
        socket.config().setAutoRead(room > 0);
    }

    /// Usually the process has no descriptor.
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        log.warn("cannot accept a connection", "error", cause);
        socket.config().setAutoRead(false);
        ctx.executor().schedule(this::acceptIfRoom, RETRY_MS, TimeUnit.MILLISECONDS);
    }
}
