package kv.transport.tls;

import io.netty.channel.Channel;
import java.security.cert.X509Certificate;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import kv.transport.tls.chain.CertificateRefusal;

/// Closes an open connection when a certificate of its other side is revoked. The checks run on the
/// connection's event loop.
final class RevocationWatch {

    private static final System.Logger LOG = System.getLogger(RevocationWatch.class.getName());
    private static final long INTERVAL_MS = 1_000;

    private final Channel connection;
    private final X509Certificate[] chain;
    private final Supplier<CheckedTrust> trust;

    /// @param connection has finished its handshake
    /// @param trust judges by the present files
    RevocationWatch(Channel connection, Supplier<CheckedTrust> trust) {
        this.connection = connection;
        this.trust = trust;
        chain = TlsConnections.chain(connection);
    }

    /// @return the connection; fails if a certificate is revoked already
    CompletableFuture<Channel> start() {
        try {
            trust.get().checkNotRevoked(chain);
        } catch (CertificateRefusal revoked) {
            connection.close();
            return CompletableFuture.failedFuture(new SSLException(revoked.getMessage(), revoked));
        }
        Future<?> checks = connection.eventLoop().scheduleWithFixedDelay(
                this::check, INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
        connection.closeFuture().addListener(_ -> checks.cancel(false));
        return CompletableFuture.completedFuture(connection);
    }

    private void check() {
        try {
            trust.get().checkNotRevoked(chain);
        } catch (CertificateRefusal revoked) {
            LOG.log(System.Logger.Level.WARNING, "closing the connection with "
                    + connection.remoteAddress() + ": " + revoked.getMessage());
            connection.close();
        }
    }
}
