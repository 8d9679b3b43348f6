package kv.plugin.protocol.grpc.client;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.stream.Stream;

/// Keeps a refused connection at one address of a host from hiding a failed handshake at another,
/// as when `localhost` is both 127.0.0.1 and ::1.
///
/// gRPC tries all addresses, and reports only the last failure. So the list ends with a
/// placeholder, for which this handler dials the address at which a server has accepted the
/// connection. One instance serves the sockets of one gRPC channel, on its only event loop.
@ChannelHandler.Sharable
final class FinalDial extends ChannelOutboundHandlerAdapter {

    private static final SocketAddress PLACEHOLDER =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    /// Null if no address accepts connections.
    private SocketAddress accepting;
    private Throwable lastFailure = new ConnectException("no address could be dialed");

    /// Returns the addresses for gRPC to try.
    static List<SocketAddress> withPlaceholder(List<SocketAddress> addresses) {
        return addresses.size() < 2 ? addresses
                : Stream.concat(addresses.stream(), Stream.of(PLACEHOLDER)).toList();
    }

    @Override
    public void connect(ChannelHandlerContext context, SocketAddress remote, SocketAddress local,
            ChannelPromise promise) {
        context.pipeline().remove(this); // the connection's traffic needs no further handler
        SocketAddress target = remote == PLACEHOLDER ? accepting : remote;
        if (target == null) {
            promise.setFailure(lastFailure);
        } else {
            promise.addListener(dial -> onDialed(target, dial.cause()));
            context.connect(target, local, promise);
        }
    }

    private void onDialed(SocketAddress address, Throwable failure) {
        if (failure == null) {
            accepting = address;
            return;
        }
        lastFailure = failure;
        if (address.equals(accepting)) {
            accepting = null;
        }
    }
}
