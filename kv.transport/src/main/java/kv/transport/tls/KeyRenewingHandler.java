package kv.transport.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import javax.net.ssl.SSLEngine;

/// Java's TLS for one connection, which renews the keys of TLS 1.3 by the bytes that it sends. It
/// takes the place of Java's own renewal; see [KeyLimits]. Confined to the event loop.
///
/// Received bytes do not count. On a one-way stream, the receiver would send nothing but key
/// updates, and Go and BoringSSL end a connection after a few of those in a row.
final class KeyRenewingHandler extends SslHandler {

    private final long bytesPerKey;
    private long sentBytes;

    KeyRenewingHandler(SSLEngine engine, long bytesPerKey) {
        super(engine);
        this.bytesPerKey = bytesPerKey;
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise)
            throws Exception {
        if (message instanceof ByteBuf data) {
            sentBytes += data.readableBytes();
        }
        super.write(ctx, message, promise);
    }

    @Override
    public void flush(ChannelHandlerContext ctx) throws Exception {
        if (sentBytes >= bytesPerKey && canUpdateKeys()) {
            sentBytes = 0;
            engine().beginHandshake(); // in TLS 1.3, this only sends a KeyUpdate
        }
        super.flush(ctx);
    }

    private boolean canUpdateKeys() {
        return handshakeFuture().isSuccess()
                && engine().getSession().getProtocol().equals("TLSv1.3")
                && !engine().isInboundDone() && !engine().isOutboundDone();
    }
}
