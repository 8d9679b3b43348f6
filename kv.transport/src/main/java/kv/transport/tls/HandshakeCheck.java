package kv.transport.tls;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import kv.net.RefusalLog;
import kv.net.WaitingThreads;

/// Follows the TLS handler in the pipeline of an accepted connection until the handshake is done.
/// Logs why a handshake failed, and optionally checks the client's address against its certificate.
/// Removes itself from the pipeline when the client is accepted. Confined to the channel's event
/// loop.
final class HandshakeCheck extends ChannelInboundHandlerAdapter {

    static final System.Logger LOG = System.getLogger(HandshakeCheck.class.getName());
    private static final Executor LOOKUPS = WaitingThreads.executor("kvd-waiting");

    private final String endpoint;
    private final boolean checksAddress;
    private final TlsContext context;
    private final Runnable refused;
    private final ClientHandshakes handshakes;
    /// Data that has arrived while the client's address is being checked.
    private final Queue<Object> held = new ArrayDeque<>();

    HandshakeCheck(String endpoint, boolean checksAddress, TlsContext context, Runnable refused,
            ClientHandshakes handshakes) {
        this.endpoint = endpoint;
        this.checksAddress = checksAddress;
        this.context = context;
        this.refused = refused;
        this.handshakes = handshakes;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (!(event instanceof SslHandshakeCompletionEvent handshake)) {
            ctx.fireUserEventTriggered(event);
        } else if (!handshake.isSuccess()) {
            refuse(ctx, handshake.cause());
        } else {
            JavaTls.disableRenegotiation(ctx.pipeline().get(SslHandler.class).engine());
            if (context.closeWhenRevoked(ctx.channel()).isCompletedExceptionally()) {
                return; // stays in the pipeline, to discard what the client has already sent
            }
            Optional<X509Certificate> certificate = TlsConnections.certificate(ctx.channel());
            if (certificate.isPresent()
                    && !TlsConnections.isOwn(ctx.channel(), certificate.get())) {
                handshakes.onAdmitted(ctx.channel(), certificate.get());
            }
            if (checksAddress && certificate.isPresent()
                    && ctx.channel().remoteAddress() instanceof InetSocketAddress client) {
                check(ctx, certificate.get(), client);
            } else {
                ctx.pipeline().remove(this);
            }
        }
    }

    /// Checks the client's address. DNS lookups may take seconds, so the check runs on its own
    /// thread. Reading from the connection pauses until it is done.
    private void check(
            ChannelHandlerContext ctx, X509Certificate certificate, InetSocketAddress client) {
        ctx.channel().config().setAutoRead(false);
        LOOKUPS.execute(() -> {
            Optional<String> fault = ClientAddressCheck.fault(certificate, client.getAddress());
            ctx.executor().execute(() -> {
                if (fault.isPresent()) {
                    refuse(ctx, new CertificateException(fault.get()));
                    ctx.close();
                } else if (!ctx.isRemoved()) {
                    ctx.pipeline().remove(this);
                    ctx.channel().config().setAutoRead(true);
                }
            });
        });
    }

    /// Logs and counts a refusal.
    void refuse(ChannelHandlerContext ctx, Throwable cause) {
        String address = address(ctx.channel());
        String reason = TlsFailures.text(cause) + providerHint(ctx, cause);
        if (cause instanceof ClosedChannelException) {
            LOG.log(System.Logger.Level.DEBUG, line(address, reason));
            return;
        }
        refused.run();
        handshakes.onFailed(ctx.channel(), cause);
        if (context.refusals().isNew(line(RefusalLog.host(address), reason))) {
            LOG.log(System.Logger.Level.WARNING, line(address, reason));
        }
    }

    /// Names the flag if Java's TLS might have admitted the client. The server cannot be certain: a
    /// client whose kind of key BoringSSL does not list just sends no certificate.
    private String providerHint(ChannelHandlerContext ctx, Throwable cause) {
        SslHandler tls = ctx.pipeline().get(SslHandler.class);
        if (tls == null || !(tls.engine() instanceof ReferenceCountedOpenSslEngine)
                || !TlsFailures.refused(cause) || TlsFailures.refusedCertificate(cause)) {
            return "";
        }
        String reason = TlsFailures.text(cause);
        if (reason.endsWith("no shared group")) {
            return "; a client that offers only the key exchange X448 needs --tls-provider=java";
        }
        if (reason.endsWith("bad packet length")) { // OpenSSL 3.0 does not encrypt that alert
            return "; the client may not trust this member's CA";
        }
        boolean clientDistrustsServer = reason.matches("remote error: .*certificate.*");
        if (clientDistrustsServer || context.provider() != TlsProvider.BORINGSSL
                || !tls.engine().getNeedClientAuth()) {
            return "";
        }
        return "; if the client has a certificate with an Ed25519 or P-521 key, or without the key"
                + " usage digitalSignature, --tls-provider=boringssl refuses it: replace the"
                + " certificate, or set --tls-provider=auto";
    }

    private String line(String client, String reason) {
        return "rejected connection on " + endpoint + " endpoint from " + client + ": " + reason;
    }

    private static String address(Channel channel) {
        return String.valueOf(channel.remoteAddress()).replaceFirst("^/", "");
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        held.add(message);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        for (Object message = held.poll(); message != null; message = held.poll()) {
            if (ctx.channel().isActive()) {
                ctx.fireChannelRead(message);
            } else {
                ReferenceCountUtil.release(message);
            }
        }
    }
}
