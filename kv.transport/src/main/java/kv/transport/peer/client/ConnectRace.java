package kv.transport.peer.client;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.transport.netty.EventLoops;

/// Connects to whichever address of a host accepts first (RFC 8305). The next address is tried when
/// one has failed or been silent for 300 ms. Confined to one event loop.
final class ConnectRace {

    private static final long ATTEMPT_DELAY_MS = 300;

    private final EventLoops loops;
    private final EventLoop loop;
    private final Bootstrap bootstrap;
    private final CompletableFuture<Channel> winner;
    private final List<SocketAddress> addresses;
    private final List<Channel> attempts = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();

    /// @param bootstrap has the type and the options of the channels
    /// @param winner is completed on the event loop, before the channel reads anything; fails with
    ///     the first failure if no address accepts
    ConnectRace(EventLoops loops, Bootstrap bootstrap, List<SocketAddress> addresses,
            CompletableFuture<Channel> winner) {
        this.loops = loops;
        this.loop = loops.group().next();
        this.bootstrap = bootstrap;
        this.addresses = addresses;
        this.winner = winner;
    }

    /// Starts connecting to the first address. Any thread.
    void start() {
        loop.execute(() -> attempt(0));
    }

    private void attempt(int index) {
        if (winner.isDone() || index != attempts.size() || index == addresses.size()) {
            return;
        }
        ChannelFuture connecting = bootstrap.clone(loop).disableResolver()
                .handler(new WinnerHandler()).connect(addresses.get(index));
        if (connecting.cause() != null && !connecting.channel().isRegistered()) {
            // The transport could not create a channel, so no other address would help.
            winner.completeExceptionally(connecting.cause());
            return;
        }
        attempts.add(connecting.channel());
        connecting.addListener(done -> {
            if (!done.isSuccess()) {
                onAttemptFailure(done.cause());
            }
        });
        if (index + 1 < addresses.size()) {
            loop.schedule(() -> attempt(index + 1), ATTEMPT_DELAY_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void onAttemptFailure(Throwable cause) {
        failures.add(cause);
        if (failures.size() == addresses.size()) {
            winner.completeExceptionally(failures.getFirst());
        } else {
            attempt(attempts.size());
        }
    }

    /// Ends the race when its channel is connected.
    private final class WinnerHandler extends ChannelInboundHandlerAdapter {

        @Override
        public void handlerAdded(ChannelHandlerContext ctx) {
            loops.closeAtStop(ctx.channel());
        }

        @Override
        public void channelActive(ChannelHandlerContext ctx) {
            if (!winner.complete(ctx.channel())) {
                ctx.close();
                return;
            }
            attempts.stream().filter(other -> other != ctx.channel()).toList()
                    .forEach(Channel::close);
            ctx.fireChannelActive();
            if (!ctx.isRemoved()) {
                ctx.pipeline().remove(this);
            }
        }
    }
}
