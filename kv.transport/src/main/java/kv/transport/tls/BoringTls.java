package kv.transport.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCertificateCompressionConfig;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.ReferenceCountedOpenSslContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.lang.ref.Cleaner;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import kv.transport.tls.chain.CertificatePurpose;
import kv.transport.tls.chain.ChainRules;
import kv.transport.tls.file.TlsIdentity;

/// Creates TLS handlers with BoringSSL, for one version of the certificate files. Its [TlsContext]
/// calls it under its lock.
///
/// Certificates are verified by the same trust manager as with Java's TLS. But before it calls the
/// trust manager, BoringSSL refuses some that Go admits: those with a key of Ed25519 or P-521, and
/// those whose key usage lacks `digitalSignature`. A server sees the certificate too late to switch
/// to Java's TLS. So a member whose certificate BoringSSL supports puts a marker into its
/// ClientHello. A port that asks for certificates uses BoringSSL only for clients with the marker,
/// and for those with which Java's TLS shares no key exchange. A client can simply connect again.
/// netty-tcnative has no call that would lift these limits.
///
/// BoringSSL is used only for TLS 1.3, which has no weak signatures. With TLS 1.2 it would make and
/// accept signatures with SHA-1, and Netty cannot turn that off.
final class BoringTls {

    private static final System.Logger LOG = System.getLogger(BoringTls.class.getName());
    private static final Cleaner CLEANER = Cleaner.create();
    /// The ALPN protocol name by which a client signals that BoringSSL supports its certificate. It
    /// is never selected.
    private static final String ALPN_MARKER = "kvd-boringssl";
    private static final String TLS_VERSION = "TLSv1.3";
    private static final Set<Integer> CURVE_BITS = Set.of(256, 384);
    /// `SSL_CVERIFY_REQUIRED` of netty-tcnative.
    private static final int VERIFY_REQUIRED = 2;

    /// The settings that distinguish one native SSL context from another. Each context has its own
    /// sessions.
    private record ContextKey(boolean server, boolean requiresClientCert,
            List<String> applicationProtocols) {
    }

    private final Optional<TlsIdentity> identity;
    private final TrustManager trust;
    /// The native SSL contexts created so far; a value is empty if BoringSSL has refused the
    /// certificate files.
    private final Map<ContextKey, Optional<ReferenceCountedOpenSslContext>> contexts;
    private final Cleaner.Cleanable release;
    /// The servers with which a handshake has failed, as host and port.
    private final Set<String> failedServers = ConcurrentHashMap.newKeySet();

    private BoringTls(Optional<TlsIdentity> identity, TrustManager trust) {
        this.identity = identity;
        this.trust = trust;
        var made = new ConcurrentHashMap<ContextKey, Optional<ReferenceCountedOpenSslContext>>();
        contexts = made;
        release = CLEANER.register(this, () -> made.values().forEach(
                context -> context.ifPresent(ReferenceCountedOpenSslContext::release)));
    }

    /// Creates an instance if BoringSSL is usable. The first call loads the native library.
    ///
    /// @return empty if the library is missing, or cannot use this certificate or these versions
    static Optional<BoringTls> of(
            Optional<TlsIdentity> identity, TrustManager trust, TlsProtocols protocols) {
        boolean usable = protocols.versions().contains(TLS_VERSION)
                && identity.stream().allMatch(BoringTls::supportsIdentity)
                && isAvailable();
        return usable ? Optional.of(new BoringTls(identity, trust)) : Optional.empty();
    }

    /// Whether this process has the native library. The first call loads it.
    static boolean isAvailable() {
        return "BoringSSL".equals(OpenSsl.versionString());
    }

    /// Whether BoringSSL can both present this certificate and verify its signatures.
    static boolean supportsIdentity(TlsIdentity identity) {
        X509Certificate own = identity.chain().getFirst();
        boolean[] usage = own.getKeyUsage();
        boolean key = identity.key() instanceof RSAPrivateCrtKey
                || identity.key() instanceof ECPrivateKey curve
                        && CURVE_BITS.contains(curve.getParams().getOrder().bitLength());
        return key && (usage == null || usage[0]) && ChainRules.parseFault(own).isEmpty();
    }

    /// Whether the ClientHello has the ALPN marker, which says that BoringSSL can verify the
    /// client's certificate. A client that lies only risks its own refusal.
    static boolean hasAlpnMarker(ClientHello hello) {
        return hello.contains(ALPN_MARKER);
    }

    /// The handler for an accepted connection. It must be added to a pipeline, which frees it.
    Optional<SslHandler> accept(boolean asksClients, List<String> applicationProtocols) {
        return context(new ContextKey(true, asksClients, applicationProtocols))
                .map(context -> context.newHandler(ByteBufAllocator.DEFAULT))
                .map(handler -> asksClients
                        ? withPeerVerification(handler, CertificatePurpose.CLIENT) : handler);
    }

    /// Requires a certificate from the peer, and sets the verification depth to one above the chain
    /// limit. BoringSSL cuts off a longer chain, so the trust manager then sees each chain either
    /// whole or as too long.
    private static SslHandler withPeerVerification(SslHandler handler, CertificatePurpose purpose) {
        ((ReferenceCountedOpenSslEngine) handler.engine()).setVerify(
                VERIFY_REQUIRED, Math.clamp(JavaTls.maxChainLength(purpose) + 1L, 1, 1 << 16));
        return handler;
    }

    /// The handler for an outgoing connection with HTTP/1.1. It must be added to a pipeline, which
    /// frees it.
    ///
    /// @param checksHost whether the server's certificate must be valid for the host
    /// @return empty if a handshake with this server has failed, or Netty cannot send its name
    Optional<SslHandler> connect(String host, int port, boolean checksHost) {
        String server = host + ":" + port;
        Optional<String> name = TlsNames.indicated(host);
        if (failedServers.contains(server) || !name.stream().allMatch(BoringTls::isValidSniName)) {
            return Optional.empty();
        }
        // Go's server refuses a client with which it shares no protocol, unless that has HTTP/1.1.
        var key = new ContextKey(false, false, List.of("http/1.1", ALPN_MARKER));
        return context(key).map(context -> {
            SslHandler handler = context.newHandler(ByteBufAllocator.DEFAULT, host, port);
            var parameters = new SSLParameters();
            parameters.setEndpointIdentificationAlgorithm(checksHost ? "HTTPS" : null);
            name.ifPresent(own -> parameters.setServerNames(List.of(new SNIHostName(own))));
            handler.engine().setSSLParameters(parameters);
            handler.handshakeFuture().addListener(done -> {
                if (TlsFailures.refused(done.cause())) {
                    failedServers.add(server);
                }
            });
            return withPeerVerification(handler, CertificatePurpose.SERVER);
        });
    }

    private static boolean isValidSniName(String name) {
        try {
            return new SNIHostName(name).getAsciiName().equals(name);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private Optional<ReferenceCountedOpenSslContext> context(ContextKey use) {
        return contexts.computeIfAbsent(use, absent -> {
            try {
                var context = (ReferenceCountedOpenSslContext) builder(use).build();
                if (use.server()) {
                    // With tickets, the sessions of clients need no memory here.
                    context.sessionContext().setTicketKeys();
                    context.sessionContext().setSessionCacheEnabled(false);
                }
                return Optional.of(context);
            } catch (SSLException e) {
                LOG.log(System.Logger.Level.INFO, "Java's TLS is used, because BoringSSL cannot"
                        + " read the certificates: " + TlsFailures.text(e));
                return Optional.empty();
            }
        });
    }

    private SslContextBuilder builder(ContextKey use) {
        Optional<FixedKeySelector> keys = identity.map(FixedKeySelector::new);
        SslContextBuilder builder = use.server()
                ? SslContextBuilder.forServer(keys.orElseThrow())
                : SslContextBuilder.forClient().keyManager(keys.orElse(null));
        if (!use.applicationProtocols().isEmpty()) {
            builder.applicationProtocolConfig(new ApplicationProtocolConfig(
                    ApplicationProtocolConfig.Protocol.ALPN,
                    ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                    ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                    use.applicationProtocols()));
        }
        return builder.sslProvider(SslProvider.OPENSSL_REFCNT).trustManager(trust)
                .clientAuth(use.requiresClientCert() ? ClientAuth.REQUIRE : ClientAuth.NONE)
                .protocols(TLS_VERSION)
                .option(OpenSslContextOption.USE_TASKS, false)
                .option(OpenSslContextOption.CERTIFICATE_COMPRESSION_ALGORITHMS,
                        OpenSslCertificateCompressionConfig.newBuilder().build());
    }

    /// Frees the native contexts, each with the last of its connections. The garbage collector does
    /// the same for an instance that is no longer used.
    void close() {
        release.clean();
    }
}
