package kv.transport.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCertificateCompressionConfig;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.ReferenceCountedOpenSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.lang.ref.Cleaner;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import kv.transport.tls.chain.ChainRules;
import kv.transport.tls.file.TlsIdentity;

/// Creates TLS handlers with BoringSSL, for one content of the files. Its [TlsContext] calls it
/// under its lock.
///
/// Certificates are judged by the same trust manager as with Java's TLS. But before it asks,
/// BoringSSL refuses some that Go admits: those with a key of Ed25519 or P-521, and those whose key
/// usage lacks `digitalSignature`. A server learns of the certificate too late to change to Java's
/// TLS. So a member whose own certificate is none of these says so in its hello, and a port that
/// asks for certificates uses BoringSSL only for such clients. A client can simply connect again.
final class BoringTls {

    private static final System.Logger LOG = System.getLogger(BoringTls.class.getName());
    private static final Cleaner CLEANER = Cleaner.create();
    /// Offered by ALPN as that sign, and never selected.
    private static final String FITS = "kvd-boringssl";
    /// Go's default for TLS 1.2.
    private static final List<String> SUITES_12 = List.of(
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384", "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA", "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA", "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA");
    private static final List<String> SUITES_13 = List.of(
            "TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");
    private static final Set<Integer> CURVE_BITS = Set.of(256, 384);
    /// Netty shows the trust manager only the first certificates of a longer chain.
    private static final int MAX_CHAIN = 8;

    /// What a native context is made for. Each has its own sessions.
    private record Use(boolean server, boolean asksClients, List<String> applicationProtocols) {
    }

    private final Optional<TlsIdentity> identity;
    private final TrustManager trust;
    private final TlsProtocols protocols;
    /// Empty for a use for which BoringSSL has refused the files.
    private final Map<Use, Optional<ReferenceCountedOpenSslContext>> contexts;
    private final Cleaner.Cleanable release;
    /// The servers with which a handshake has failed, as host and port.
    private final Set<String> unfit = ConcurrentHashMap.newKeySet();

    private BoringTls(Optional<TlsIdentity> identity, TrustManager trust, TlsProtocols protocols) {
        this.identity = identity;
        this.trust = trust;
        this.protocols = protocols;
        var made = new ConcurrentHashMap<Use, Optional<ReferenceCountedOpenSslContext>>();
        contexts = made;
        release = CLEANER.register(this, () -> made.values().forEach(
                context -> context.ifPresent(ReferenceCountedOpenSslContext::release)));
    }

    /// Loads the native library at the first call.
    ///
    /// @return empty if the library is missing, or cannot use this certificate or these suites
    static Optional<BoringTls> of(
            Optional<TlsIdentity> identity, TrustManager trust, TlsProtocols protocols) {
        boolean usable = identity.stream().allMatch(BoringTls::fits)
                && "BoringSSL".equals(OpenSsl.versionString())
                && protocols.cipherSuites().stream().allMatch(OpenSsl::isCipherSuiteAvailable)
                // Without any suite for TLS 1.2, Netty would enable BoringSSL's own list.
                && (protocols.cipherSuites().isEmpty()
                        || !SUITES_13.containsAll(protocols.cipherSuites()));
        return usable ? Optional.of(new BoringTls(identity, trust, protocols)) : Optional.empty();
    }

    /// Whether BoringSSL can both present this certificate and verify its signatures.
    private static boolean fits(TlsIdentity identity) {
        X509Certificate own = identity.chain().getFirst();
        boolean[] usage = own.getKeyUsage();
        boolean key = identity.key() instanceof RSAPrivateCrtKey
                || identity.key() instanceof ECPrivateKey curve
                        && CURVE_BITS.contains(curve.getParams().getOrder().bitLength());
        return key && (usage == null || usage[0]) && identity.chain().size() <= MAX_CHAIN
                && ChainRules.malformation(own).isEmpty();
    }

    /// Whether the first record of a client has the sign that BoringSSL can verify its certificate.
    /// A client that lies only risks its own refusal.
    static boolean invitedBy(ByteBuf hello) {
        return ByteBufUtil.indexOf(
                Unpooled.wrappedBuffer(FITS.getBytes(StandardCharsets.US_ASCII)), hello) >= 0;
    }

    /// The handler for an accepted connection. It must be added to a pipeline, which frees it.
    Optional<SslHandler> accept(boolean asksClients, List<String> applicationProtocols) {
        return context(new Use(true, asksClients, applicationProtocols))
                .map(context -> context.newHandler(ByteBufAllocator.DEFAULT));
    }

    /// The handler for an outgoing connection with HTTP/1.1. It must be added to a pipeline, which
    /// frees it.
    ///
    /// @param checksHost whether the server's certificate must be valid for the host
    /// @return empty if a handshake with this server has failed, or Netty cannot send its name
    Optional<SslHandler> connect(String host, int port, boolean checksHost) {
        String server = host + ":" + port;
        Optional<String> name = TlsNames.indicated(host);
        if (unfit.contains(server) || !name.stream().allMatch(BoringTls::sendable)) {
            return Optional.empty();
        }
        // Go's server refuses a client with which it shares no protocol, unless that has HTTP/1.1.
        return context(new Use(false, false, List.of("http/1.1", FITS))).map(context -> {
            SslHandler handler = context.newHandler(ByteBufAllocator.DEFAULT, host, port);
            var parameters = new SSLParameters();
            parameters.setEndpointIdentificationAlgorithm(checksHost ? "HTTPS" : null);
            name.ifPresent(own -> parameters.setServerNames(List.of(new SNIHostName(own))));
            handler.engine().setSSLParameters(parameters);
            handler.handshakeFuture().addListener(done -> {
                if (TlsFailures.refused(done.cause())) {
                    unfit.add(server);
                }
            });
            return handler;
        });
    }

    private static boolean sendable(String name) {
        try {
            return new SNIHostName(name).getAsciiName().equals(name);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private Optional<ReferenceCountedOpenSslContext> context(Use use) {
        return contexts.computeIfAbsent(use, _ -> {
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

    private SslContextBuilder builder(Use use) {
        Optional<OwnKeys> keys = identity.map(OwnKeys::new);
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
        List<String> suites =
                protocols.cipherSuites().isEmpty() ? SUITES_12 : protocols.cipherSuites();
        return builder.sslProvider(SslProvider.OPENSSL_REFCNT).trustManager(trust)
                .clientAuth(use.asksClients() ? ClientAuth.REQUIRE : ClientAuth.NONE)
                .protocols(protocols.versions())
                .ciphers(Stream.concat(SUITES_13.stream(), suites.stream()).distinct().toList())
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
