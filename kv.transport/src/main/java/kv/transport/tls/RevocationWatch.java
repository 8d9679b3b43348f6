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
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import kv.transport.tls.chain.CertificateRefusal;
import kv.transport.tls.file.RevokedCertificates;
import kv.transport.tls.file.TlsFile;

/// Refuses revoked certificates, and closes open connections when a certificate of their other side
/// is revoked. A connection is checked at its handshake and when the list changes, and costs no
/// time in between. Any thread.
///
/// The present list goes by serial numbers alone, as in etcd. Earlier lists also go by the issuer,
/// because a later CA may use their numbers again.
final class RevocationWatch {

    private static final System.Logger LOG = System.getLogger(RevocationWatch.class.getName());

    private final Optional<TlsFile> file;
    private final TlsFiles files;
    /// The serial numbers of the chain that the other side of each connection has presented.
    private final Map<Channel, List<BigInteger>> serials = new ConcurrentHashMap<>();
    /// The connections of a server without Netty, which does not tell when one has ended. Each has
    /// the list with which it was last compared.
    private final Map<SSLEngine, RevokedCertificates> engines = new WeakHashMap<>();
    private volatile Supplier<RevokedCertificates> earlier = () -> RevokedCertificates.NONE;
    /// What makes the process forget the earlier lists.
    private volatile String remedy = "run: kvsh auth accept-lost-revocations";

    RevocationWatch(Optional<TlsFile> file, TlsFiles files) {
        this.file = file;
        this.files = files;
        setListener(() -> { });
    }

    /// The listener runs last, so that no revoked connection waits for it.
    void setListener(Runnable listener) {
        files.revocationList().afterEachRead(() -> {
            closeRevoked();
            closeRevokedEngines();
            listener.run();
        });
    }

    void setEarlier(Supplier<RevokedCertificates> revoked) {
        earlier = revoked;
    }

    /// Keeps the earlier lists in memory, in place of a listener.
    void rememberLists() {
        var ever = new AtomicReference<>(list());
        remedy = "restart this process";
        setEarlier(ever::get);
        setListener(() -> ever.accumulateAndGet(list(), RevokedCertificates::plus));
    }

    RevokedCertificates list() {
        return files.revocationList().latest().content();
    }

    void requireNotRevoked(X509Certificate... chain) throws CertificateRefusal {
        Optional<String> reason = revocation(serialsOf(chain)).or(() -> earlierRevocation(chain));
        if (reason.isPresent()) {
            throw new CertificateRefusal(chain[0], reason.get());
        }
    }

    private Optional<String> earlierRevocation(X509Certificate... chain) {
        List<X509Certificate> authorities = Stream.concat(
                files.latest().authorities().content().stream(), Stream.of(chain)).toList();
        return Stream.of(chain).filter(one -> earlier.get().contains(one, authorities)).findFirst()
                .map(one -> "certificate serial " + one.getSerialNumber().toString(16)
                        + " revoked in an earlier list; to admit it again, " + remedy);
    }

    private static List<BigInteger> serialsOf(X509Certificate... chain) {
        return Stream.of(chain).map(X509Certificate::getSerialNumber).toList();
    }

    /// Watches a connection that has finished its handshake.
    ///
    /// @return the connection; fails if a certificate is revoked already
    CompletableFuture<Channel> add(Channel connection) {
        if (file.isEmpty() && earlier.get().serials().isEmpty()) {
            return CompletableFuture.completedFuture(connection);
        }
        try {
            X509Certificate[] chain = TlsConnections.parsed(TlsConnections.chain(connection));
            // Before the check, so that a list that arrives meanwhile finds the connection.
            serials.put(connection, serialsOf(chain));
            connection.closeFuture().addListener(closed -> serials.remove(connection));
            requireNotRevoked(chain);
            return CompletableFuture.completedFuture(connection);
        } catch (CertificateException refusal) {
            closeAtOnce(connection);
            return CompletableFuture.failedFuture(new SSLException(refusal.getMessage(), refusal));
        }
    }

    /// Watches a connection that will ask for a certificate.
    ///
    /// @param create creates it from the present files
    SSLEngine add(Supplier<SSLEngine> create) {
        synchronized (engines) {
            RevokedCertificates before = list();
            SSLEngine engine = create.get();
            if (file.isPresent()) {
                engines.put(engine, before);
            }
            return engine;
        }
    }

    private void closeRevokedEngines() {
        synchronized (engines) {
            RevokedCertificates list = list();
            engines.replaceAll((engine, compared) -> {
                if (compared != list && !engine.isOutboundDone()) {
                    closeIfRevoked(engine);
                }
                return list;
            });
        }
    }

    /// Also closes an unfinished handshake, which could resume a session from before the new list.
    private void closeIfRevoked(SSLEngine engine) {
        List<BigInteger> chain = serialsOf(TlsConnections.chain(engine));
        Optional<String> reason = revocation(chain);
        reason.ifPresent(text -> LOG.log(
                System.Logger.Level.WARNING, "closing a connection on console endpoint: " + text));
        if (chain.isEmpty() || reason.isPresent()) {
            close(engine);
        }
    }

    /// No further byte passes, and the server closes the socket when it next uses it.
    private static void close(SSLEngine engine) {
        engine.closeOutbound();
        try {
            engine.closeInbound();
        } catch (SSLException beforeCloseNotify) {
            // closed all the same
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
        return chain.stream().filter(list().serials()::contains).findFirst().map(serial ->
                "certificate serial " + serial.toString(16) + " revoked in " + file.orElseThrow());
    }

    /// Bypasses the handlers, because an orderly close waits for a client that does not read.
    private static void closeAtOnce(Channel connection) {
        ChannelHandlerContext first = connection.pipeline().firstContext();
        if (first != null) { // a closed connection has no handlers
            first.close();
        }
    }
}
