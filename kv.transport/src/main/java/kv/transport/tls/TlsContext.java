package kv.transport.tls;

import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import kv.transport.tls.chain.Purpose;
import kv.transport.tls.file.BadTlsFile;

/// Creates the TLS handler of each new connection from the current content of the files. A replaced
/// file takes effect with the next handshake, and older sessions cannot be resumed. If a new file
/// cannot be used, for example because the certificate was replaced and its key not yet, a warning
/// is logged and its previous content stays in use. Any thread.
///
/// Java resumes a session without a look at its certificates. So all sessions also end as soon as
/// the chain of one of them has expired.
public final class TlsContext {

    private static final System.Logger LOG = System.getLogger(TlsContext.class.getName());
    /// The attributes that show whether a file has changed. They contain the inode's change time:
    /// unlike the modification time, it cannot be preserved by a copy, and it also changes with the
    /// permissions.
    private static final String FILE_STATE = "unix:ctime,ino,size";

    private final TlsSettings settings;
    private final boolean server;
    private final InstantSource clock;
    /// State of the files when they were last loaded, see [#state()].
    private List<Object> seen;
    private TlsContent content;
    private CheckedTrust trust;
    private SSLContext context;

    TlsContext(TlsSettings settings, boolean server, InstantSource clock) throws BadTlsFile {
        JavaTls.adjust();
        this.settings = settings;
        this.server = server;
        this.clock = clock;
        seen = state();
        List<BadTlsFile> failures = new ArrayList<>();
        TlsContent first = TlsContent.NONE.reread(settings, failures);
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        use(first);
    }

    /// Loads the files for outgoing connections.
    ///
    /// @throws BadTlsFile if a file cannot be used; the message names it
    public static TlsContext forClient(TlsSettings settings) throws BadTlsFile {
        return new TlsContext(settings, false, InstantSource.system());
    }

    /// Loads the files for accepted connections.
    ///
    /// @throws BadTlsFile if a file cannot be used; the message names it
    public static TlsContext forServer(TlsSettings settings) throws BadTlsFile {
        return new TlsContext(settings, true, InstantSource.system());
    }

    private void use(TlsContent next) {
        content = next;
        next.faults(settings, server).forEach(fault -> LOG.log(System.Logger.Level.WARNING, fault));
        endSessions();
    }

    /// Creates a new context of Java, with its own sessions and ticket keys.
    private void endSessions() {
        trust = new CheckedTrust(settings, content, clock);
        try {
            context = SSLContext.getInstance("TLS");
            context.init(content.identity().stream().map(OwnKeys::new).toArray(KeyManager[]::new),
                    new TrustManager[] {settings.trustsAnybody() ? new TrustAll() : trust}, null);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java cannot use the certificates", e);
        }
    }

    /// Java's TLS context for the current files. Reloads the files if one of them has changed.
    public synchronized SSLContext current() {
        List<Object> now = state();
        if (!now.equals(seen)) {
            seen = now;
            reload();
        }
        if (trust.outlived()) {
            endSessions();
        }
        return context;
    }

    private void reload() {
        List<BadTlsFile> failures = new ArrayList<>();
        TlsContent next = content.reread(settings, failures);
        if (failures.isEmpty() || !next.equals(content)) {
            use(next);
        }
        if (failures.isEmpty()) {
            LOG.log(System.Logger.Level.INFO, "new certificates are in use: " + settings.files());
        }
        for (BadTlsFile failure : failures) {
            LOG.log(System.Logger.Level.WARNING, "failed to reload certificates; the previous"
                    + " ones stay in use: " + failure.getMessage());
            if (failure.getCause() != null) {
                seen = List.of(); // a read error may be temporary: retry at the next handshake
            }
        }
    }

    /// When the certificate in use expires; empty if there is none.
    public synchronized Optional<Instant> expiry() {
        return content.chain().stream().findFirst()
                .map(certificate -> certificate.getNotAfter().toInstant());
    }

    /// Returns a context for libraries that keep one, such as Java's HTTP client. Each of its new
    /// connections uses the current files.
    public SSLContext renewed() {
        return RenewedContext.of(this::current);
    }

    /// Checks this side's certificate against its own trust settings.
    ///
    /// @return the reason if a peer with the same settings would reject the certificate; empty if
    ///     it would accept it
    public Optional<String> refusalByEqual() {
        return refusalBy(this, Purpose.CLIENT);
    }

    /// Checks this side's certificate as the other side of a connection would, except for the host.
    ///
    /// @param other a server if this is a client, and the reverse
    /// @return the reason if it would reject the certificate; empty if it would accept it
    public Optional<String> refusalBy(TlsContext other) {
        return refusalBy(other, server ? Purpose.SERVER : Purpose.CLIENT);
    }

    private Optional<String> refusalBy(TlsContext other, Purpose purpose) {
        X509Certificate[] chain = content().chain().toArray(X509Certificate[]::new);
        if (chain.length == 0 || other.settings.trustsAnybody()) {
            return Optional.empty();
        }
        try {
            var judge = new CheckedTrust(other.settings, other.content(), clock);
            if (purpose == Purpose.CLIENT) {
                judge.checkClientTrusted(chain, "UNKNOWN");
            } else {
                judge.checkServerTrusted(chain, "UNKNOWN");
            }
            return Optional.empty();
        } catch (CertificateException e) {
            return Optional.of(settings.certificate().orElseThrow() + ": " + e.getMessage());
        }
    }

    private synchronized TlsContent content() {
        return content;
    }

    /// For each file, attributes that change when it is written, replaced, or gets other
    /// permissions.
    private List<Object> state() {
        return settings.files().stream().<Object>map(file -> {
            try {
                return Files.readAttributes(file.path(), FILE_STATE);
            } catch (IOException e) {
                return "unreadable";
            }
        }).toList();
    }

    /// Creates the TLS handler for an accepted connection.
    ///
    /// @param asksClients whether a client must present a certificate
    /// @param applicationProtocols protocols offered by ALPN, the preferred one first. If the
    ///        client supports none of them, the connection continues without an ALPN protocol.
    public SslHandler accept(boolean asksClients, List<String> applicationProtocols) {
        return new SslHandler(engine(asksClients, applicationProtocols));
    }

    /// Creates the server side of a TLS connection, for servers that do not use Netty.
    ///
    /// @see #accept(boolean, List)
    public SSLEngine engine(boolean asksClients, List<String> applicationProtocols) {
        SSLEngine engine = current().createSSLEngine();
        engine.setUseClientMode(false);
        SSLParameters parameters = engine.getSSLParameters();
        settings.protocols().apply(parameters);
        parameters.setNeedClientAuth(asksClients);
        engine.setSSLParameters(parameters);
        engine.setHandshakeApplicationProtocolSelector((_, wanted) ->
                applicationProtocols.stream().filter(wanted::contains).findFirst().orElse(""));
        return engine;
    }

    /// Creates the TLS handler for an outgoing connection. The server's certificate must be valid
    /// for the host, unless the settings turn certificate checks off.
    ///
    /// @param host name or IP address
    public SslHandler connect(String host, int port) {
        SSLEngine engine = TlsNames.indicate(current().createSSLEngine(host, port));
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        settings.protocols().apply(parameters);
        if (!settings.trustsAnybody()) {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
        engine.setSSLParameters(parameters);
        return new SslHandler(engine);
    }
}
