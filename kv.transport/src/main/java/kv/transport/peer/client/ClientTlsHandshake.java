package kv.transport.peer.client;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.CompletableFuture;
import kv.transport.tls.TlsFailures;

/// The TLS handshake of a dialed connection. It stays the last handler of the pipeline until the
/// handshake has succeeded, so the caller's handlers never see a connection that fails here.
/// Confined to the channel's event loop.
final class ClientTlsHandshake extends ChannelInboundHandlerAdapter {

    /// A handshake with BoringSSL has failed, which may succeed with Java's TLS.
    static final class NativeFailure extends IOException {

        private static final long serialVersionUID = 1L;

        NativeFailure(Throwable cause) {
            super(cause);
        }
    }

    private final CompletableFuture<Channel> secured = new CompletableFuture<>();
    private final boolean usesBoringSsl;

    private ClientTlsHandshake(boolean usesBoringSsl) {
        this.usesBoringSsl = usesBoringSsl;
    }

    /// Adds the TLS handler to the end of the pipeline.
    ///
    /// @return completed on the event loop. Handlers that are added then see the channel become
    ///     active, and all its data
    static CompletableFuture<Channel> run(Channel channel, SslHandler tls) {
        var handshake =
                new ClientTlsHandshake(tls.engine() instanceof ReferenceCountedOpenSslEngine);
        tls.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                handshake.succeed(channel);
            } else {
                handshake.fail(done.cause());
            }
        });
        channel.pipeline().addLast(tls, handshake);
        return handshake.secured;
    }

    private void succeed(Channel channel) {
        ChannelHandlerContext ctx = channel.pipeline().context(this);
        secured.complete(channel);
        ctx.fireChannelActive();
        channel.pipeline().remove(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        fail(cause);
        ctx.close();
    }

    private void fail(Throwable cause) {
        if (usesBoringSsl && TlsFailures.refused(cause)) {
            secured.completeExceptionally(new NativeFailure(cause));
        } else if (cause instanceof ClosedChannelException) {
            secured.completeExceptionally(new IOException("closed during the TLS handshake"));
        } else {
            secured.completeExceptionally(cause);
        }
    }
}
