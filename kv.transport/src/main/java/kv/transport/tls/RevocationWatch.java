package kv.transport.tls;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.math.BigInteger;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import kv.transport.tls.chain.CertificateRefusal;
import kv.transport.tls.file.TlsFile;
import kv.transport.tls.file.WatchedFiles;

/// Closes open connections when a certificate of their other side is revoked. A connection is
/// checked after its handshake and when the list changes, and costs no time in between. Any thread.
final class RevocationWatch {

    private static final System.Logger LOG = System.getLogger(RevocationWatch.class.getName());

    private final TlsFile file;
    private final WatchedFiles<Set<BigInteger>> list;
    /// The serial numbers of the chain that the other side of each connection has presented.
    private final Map<Channel, List<BigInteger>> serials = new ConcurrentHashMap<>();

    RevocationWatch(TlsFile file, WatchedFiles<Set<BigInteger>> list) {
        this.file = file;
        this.list = list;
        list.afterEachRead(this::closeRevoked);
    }

    /// The listener runs last, so that no revoked connection waits for it.
    void setListener(Runnable listener) {
        list.afterEachRead(() -> {
            closeRevoked();
            listener.run();
        });
    }

    /// Watches a connection that has finished its handshake.
    ///
    /// @return the connection; fails if a certificate is revoked already
    CompletableFuture<Channel> add(Channel connection) {
        try {
            X509Certificate[] chain = TlsConnections.parsed(TlsConnections.chain(connection));
            List<BigInteger> own = Stream.of(chain).map(X509Certificate::getSerialNumber).toList();
            // Before the check, so that a list that arrives meanwhile finds the connection.
            serials.put(connection, own);
            connection.closeFuture().addListener(closed -> serials.remove(connection));
            Optional<String> reason = revocation(own);
            if (reason.isPresent()) {
                throw new CertificateRefusal(chain[0], reason.get());
            }
            return CompletableFuture.completedFuture(connection);
        } catch (CertificateException refusal) {
            closeAtOnce(connection);
            return CompletableFuture.failedFuture(new SSLException(refusal.getMessage(), refusal));
        }
    }

    /// Logs one line for each certificate, which may have thousands of connections.
    private void closeRevoked() {
        Map<String, List<Channel>> byReason = new HashMap<>();
        serials.forEach((connection, own) -> revocation(own).ifPresent(reason ->
                byReason.computeIfAbsent(reason, first -> new ArrayList<>()).add(connection)));
        byReason.forEach((reason, connections) -> {
            LOG.log(System.Logger.Level.WARNING, "closing the connection with "
                    + connections.getFirst().remoteAddress()
                    + (connections.size() > 1 ? " and " + (connections.size() - 1) + " more" : "")
                    + ": " + reason);
            connections.forEach(RevocationWatch::closeAtOnce);
        });
    }

    private Optional<String> revocation(List<BigInteger> chain) {
        return chain.stream().filter(list.latest().content()::contains).findFirst()
                .map(serial -> "certificate serial " + serial.toString(16) + " revoked in " + file);
    }

    /// Bypasses the handlers, because an orderly close waits for a client that does not read.
    private static void closeAtOnce(Channel connection) {
        ChannelHandlerContext first = connection.pipeline().firstContext();
        if (first != null) { // a closed connection has no handlers
            first.close();
        }
    }
}
