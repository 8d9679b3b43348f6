package kv.transport.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import kv.transport.tls.chain.CertificatePurpose;
import kv.transport.tls.chain.CertificateRefusal;
import kv.transport.tls.chain.ChainRules;
import kv.transport.tls.chain.ChainSearch;
import kv.transport.tls.chain.TrustedAuthorities;
import kv.transport.tls.file.Certificates;

/// Verifies the peer's certificate in place of Java's trust manager: its chain, the host of a
/// server, the revocation of a client, and the allowed names. Any thread.
///
/// @see TlsSettings
final class CheckedTrust extends X509ExtendedTrustManager {

    /// etcd's words, which scripts wait for.
    private static final String NOT_ALLOWED =
            "client certificate authentication failed: it has none of the allowed ";

    private final TlsSettings settings;
    private final TlsContent content;
    private final RevocationWatch revocations;
    private final Optional<TrustedAuthorities> authorities;
    private final InstantSource clock;
    private final AtomicReference<Instant> firstExpiry = new AtomicReference<>(Instant.MAX);

    /// Read once, for the first context that needs them.
    private static final class OfSystem {
        static final TrustedAuthorities AUTHORITIES = new TrustedAuthorities(
                Certificates.ofSystem(System.getenv()),
                "this system (SSL_CERT_FILE, SSL_CERT_DIR, /etc/ssl/certs)");
    }

    CheckedTrust(TlsSettings settings, TlsContent content, RevocationWatch revocations,
            InstantSource clock) {
        this.revocations = revocations;
        this.settings = settings;
        this.content = content;
        this.authorities = settings.authorities()
                .map(file -> new TrustedAuthorities(content.authorities(), file.toString()));
        this.clock = clock;
    }

    static TrustedAuthorities systemAuthorities() {
        return OfSystem.AUTHORITIES;
    }

    /// Whether a chain that was accepted has expired since.
    boolean outlived() {
        return clock.instant().isAfter(firstExpiry.get());
    }

    private void check(CertificatePurpose purpose, X509Certificate... chain)
            throws CertificateRefusal {
        int limit = JavaTls.maxChainLength(purpose);
        if (chain.length > limit) {
            throw new CertificateRefusal(chain[0],
                    "its chain has more than " + limit + " certificates");
        }
        List<X509Certificate> path = ChainSearch.verify(List.of(chain),
                authorities.orElseGet(CheckedTrust::systemAuthorities),
                new ChainRules(purpose, clock.instant()));
        checkAllowed(chain[0]);
        for (X509Certificate certificate : path) {
            firstExpiry.accumulateAndGet(certificate.getNotAfter().toInstant(),
                    BinaryOperator.minBy(Comparator.naturalOrder()));
        }
    }

    private void checkAllowed(X509Certificate own) throws CertificateRefusal {
        Set<String> names = settings.names();
        Set<String> hosts = settings.hosts();
        if (!names.isEmpty() && TlsNames.common(own).filter(names::contains).isEmpty()) {
            throw new CertificateRefusal(own, NOT_ALLOWED + "names " + names + " (Subject)");
        }
        if (!hosts.isEmpty()
                && hosts.stream().noneMatch(ChainRules.alternativeNames(own)::matchesHost)) {
            throw new CertificateRefusal(own,
                    NOT_ALLOWED + "hosts " + hosts + " (Subject Alternative Name)");
        }
    }

    /// Checks the host of a server, if the connection asks for that. The common name never counts.
    private static void checkHost(X509Certificate own, SSLParameters parameters, SSLSession session)
            throws CertificateRefusal {
        String host = session.getPeerHost();
        if (parameters.getEndpointIdentificationAlgorithm() != null
                && (host == null || !ChainRules.alternativeNames(own).matchesHost(host))) {
            throw new CertificateRefusal(own, "is valid for " + Stream.concat(
                    TlsNames.hosts(own).stream(),
                    TlsNames.addresses(own).stream()).toList() + ", not for " + host
                    + " (Subject Alternative Name)");
        }
    }

    /// As in etcd, a handshake applies the revocation list only to clients.
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
            throws CertificateRefusal {
        revocations.requireNotRevoked(chain);
        check(CertificatePurpose.CLIENT, chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateRefusal {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        checkClientTrusted(TlsConnections.parsed(chain), authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
            throws CertificateRefusal {
        check(CertificatePurpose.SERVER, chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateRefusal {
        checkServerTrusted(chain, authType);
        if (socket instanceof SSLSocket secure) {
            checkHost(chain[0], secure.getSSLParameters(), secure.getHandshakeSession());
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        X509Certificate[] parsed = TlsConnections.parsed(chain);
        checkServerTrusted(parsed, authType);
        checkHost(parsed[0], engine.getSSLParameters(), engine.getHandshakeSession());
    }

    /// The authorities that a server names to clients. As in Go, those of the system are not named.
    /// Nor are malformed ones, which are not trusted, and which BoringSSL could not read.
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return content.authorities().stream()
                .filter(authority -> ChainRules.parseFault(authority).isEmpty())
                .toArray(X509Certificate[]::new);
    }
}
