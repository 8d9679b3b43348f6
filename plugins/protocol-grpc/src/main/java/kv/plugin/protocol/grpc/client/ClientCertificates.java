package kv.plugin.protocol.grpc.client;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;
import kv.api.spi.client.ClientTls;
import kv.net.HostPort;
import kv.transport.tls.TlsContext;
import kv.transport.tls.TlsNames;
import kv.transport.tls.TlsProtocols;
import kv.transport.tls.TlsSettings;
import kv.transport.tls.file.BadTlsFile;
import kv.transport.tls.file.TlsFile;

/// The client's TLS settings as gRPC's Netty transport expects them. Renewed certificates apply to
/// new connections within a second. Thread-safe.
final class ClientCertificates extends SslContext {

    private static final ApplicationProtocolConfig HTTP_2 = new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT, "h2");

    private final TlsContext files;

    private ClientCertificates(TlsContext files) {
        this.files = files;
    }

    /// Reads the files.
    ///
    /// @throws IllegalArgumentException if a file cannot be used; the message names it
    static ClientCertificates of(ClientTls tls) {
        try {
            return new ClientCertificates(TlsContext.forClient(new TlsSettings(
                    file("--cert", tls.certificate()), file("--key", tls.key()),
                    file("--cacert", tls.authorities()), Optional.empty(), Set.of(), Set.of(),
                    tls.trustsAnybody(), TlsProtocols.STANDARD)));
        } catch (BadTlsFile e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static Optional<TlsFile> file(String option, Optional<Path> path) {
        return path.map(named -> new TlsFile(option, named));
    }

    private SslContext now() {
        return new JdkSslContext(files.current(), true, null, IdentityCipherSuiteFilter.INSTANCE,
                HTTP_2, ClientAuth.NONE, TlsProtocols.STANDARD.versions().toArray(String[]::new),
                false);
    }

    /// The settings for TLS connections that do not use the gRPC library.
    TlsContext files() {
        return files;
    }

    @Override
    public boolean isClient() {
        return true;
    }

    @Override
    public List<String> cipherSuites() {
        return now().cipherSuites();
    }

    @Override
    @SuppressWarnings("deprecation") // deprecated, but gRPC still calls it
    public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return now().applicationProtocolNegotiator();
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator alloc) {
        return TlsProtocols.STANDARD.apply(now().newEngine(alloc));
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator alloc, String peerHost, int peerPort) {
        // gRPC leaves the port on a host that is not valid for java.net.URI, such as `a_b`.
        HostPort peer = HostPort.parse(peerHost).orElse(new HostPort(peerHost, peerPort));
        return TlsNames.indicate(
                TlsProtocols.STANDARD.apply(now().newEngine(alloc, peer.host(), peer.port())));
    }

    @Override
    public SSLSessionContext sessionContext() {
        return now().sessionContext();
    }
}
