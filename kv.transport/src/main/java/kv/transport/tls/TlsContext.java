package kv.transport.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import kv.net.RefusalLog;
import kv.transport.tls.file.BadTlsFile;
import kv.transport.tls.file.RevokedCertificates;

/// Creates the TLS handler of each new connection from the current content of the files. A replaced
/// file takes effect within a second, and older sessions cannot be resumed. If a new file cannot be
/// used, for example because the certificate was replaced and its key not yet, a warning is logged
/// and its previous content stays in use. Only the creation of a context waits for files. Any
/// thread.
///
/// A session is resumed without a look at its certificates. So all sessions also end as soon as
/// the chain of one of them has expired.
public final class TlsContext {

    private static final System.Logger LOG = System.getLogger(TlsContext.class.getName());

    private final TlsSettings settings;
    private final boolean server;
    private final InstantSource clock;
    private final TlsProvider provider;
    private final TlsFiles files;
    private final RevocationWatch revocations;
    private final RefusalLog refusals = new RefusalLog(HandshakeCheck.LOG);
    /// The number of the reading that is in use.
    private long seen;
    private TlsContent content;
    private CheckedTrust trust;
    private SSLContext context;
    private Optional<BoringTls> boring = Optional.empty();

    TlsContext(TlsSettings settings, boolean server, InstantSource clock, TlsProvider provider)
            throws BadTlsFile {
        JavaTls.applyProcessSettings();
        this.settings = settings;
        this.server = server;
        this.clock = clock;
        this.provider = provider;
        files = new TlsFiles(settings);
        revocations = new RevocationWatch(settings.revoked(), files);
        use(files.latest().content());
        if (!server) {
            expectCertificates();
        }
    }

    /// Reads the authorities of the system if they judge the other side, so that no handshake must.
    void expectCertificates() {
        if (settings.authorities().isEmpty() && !settings.trustsAnybody()) {
            CheckedTrust.systemAuthorities();
        }
    }

    /// Loads the files for outgoing connections.
    ///
    /// @throws BadTlsFile if a file cannot be used; the message names it
    public static TlsContext forClient(TlsSettings settings) throws BadTlsFile {
        return new TlsContext(settings, false, InstantSource.system(), TlsProvider.JAVA);
    }

    /// Like [#forClient], for a process that makes enough use of its connections to load a native
    /// library for them. See [#connectNatively].
    public static TlsContext forMember(TlsSettings settings) throws BadTlsFile {
        return forMember(settings, TlsProvider.chosen());
    }

    /// Like [#forMember(TlsSettings)], whatever the provider of the process is.
    public static TlsContext forMember(TlsSettings settings, TlsProvider provider)
            throws BadTlsFile {
        return new TlsContext(settings, false, InstantSource.system(), provider);
    }

    /// Loads the files for accepted connections.
    ///
    /// @throws BadTlsFile if a file cannot be used; the message names it
    public static TlsContext forServer(TlsSettings settings) throws BadTlsFile {
        return forServer(settings, TlsProvider.chosen());
    }

    /// Like [#forServer(TlsSettings)], whatever the provider of the process is.
    public static TlsContext forServer(TlsSettings settings, TlsProvider provider)
            throws BadTlsFile {
        return new TlsContext(settings, true, InstantSource.system(), provider);
    }

    private void use(TlsContent next) {
        content = next;
        files.onUse(next);
        next.faults(settings, server).forEach(fault -> LOG.log(System.Logger.Level.WARNING, fault));
        endSessions();
    }

    /// Creates new contexts, with their own sessions and ticket keys.
    private void endSessions() {
        trust = new CheckedTrust(settings, content, revocations, clock);
        TrustManager judge = settings.trustsAnybody() ? new TrustAll() : trust;
        boolean hadFallenBack = context != null && boring.isEmpty();
        boring.ifPresent(BoringTls::close);
        boring = provider == TlsProvider.JAVA || server && content.identity().isEmpty()
                ? Optional.empty() : BoringTls.of(content.identity(), judge, settings.protocols());
        if (boring.isEmpty() && provider == TlsProvider.BORINGSSL && !hadFallenBack) {
            JavaFallbackWarning.warn(settings);
        }
        try {
            context = SSLContext.getInstance("TLS");
            context.init(content.identity().stream().map(FixedKeySelector::new)
                    .toArray(KeyManager[]::new), new TrustManager[] {judge}, null);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java cannot use the certificates", e);
        }
    }

    /// Java's TLS context for the files as they were last read.
    public synchronized SSLContext current() {
        TlsFiles.LatestReads latest = files.latest();
        if (latest.changeNumber() != seen) {
            seen = latest.changeNumber();
            reload(latest.content(), latest.failures());
        }
        if (trust.outlived()) {
            endSessions();
        }
        return context;
    }

    private void reload(TlsContent next, List<String> failures) {
        if (failures.isEmpty() || !next.equals(content)) {
            use(next);
        }
        if (failures.isEmpty()) {
            LOG.log(System.Logger.Level.INFO, "new certificates are in use: " + settings.files());
        }
        for (String failure : failures) {
            LOG.log(System.Logger.Level.WARNING, "failed to reload certificates; the previous"
                    + " ones stay in use: " + failure);
        }
    }

    /// The certificates that a new connection would use now.
    public synchronized TlsState state() {
        current();
        return new TlsState(content.chain().stream().findFirst(),
                List.copyOf(content.authorities()),
                files.lacksEarlierAuthority(content), files.latest().failures());
    }

    /// The revocation list in use; empty without a list. The result is the same object until the
    /// list is read again.
    public RevokedCertificates revoked() {
        return revocations.list();
    }

    /// Sets the action that runs whenever [#revoked] may have changed. The action runs on the
    /// thread that has read the file, and may block.
    public void setRevocationListener(Runnable listener) {
        revocations.setListener(listener);
    }

    /// Also refuses the certificates of earlier revocation lists. Call it before any connection.
    ///
    /// @param earlier is asked at each handshake, and must not block
    public void refuseAlso(Supplier<RevokedCertificates> earlier) {
        revocations.setEarlier(earlier);
    }

    /// Refuses every certificate that a list has named since this call, for a process that saves
    /// no history. Call it before any connection.
    public void rememberRevocations() {
        revocations.rememberLists();
    }

    TlsProvider provider() {
        return provider;
    }

    /// Whether BoringSSL is loaded and works with this context's certificate and TLS versions.
    public synchronized boolean canUseBoringSsl() {
        return boring.isPresent();
    }

    /// Whether BoringSSL on the other side would refuse this side's certificate, whoever has
    /// signed it. False without a certificate. Does not load the native library.
    public boolean isRefusedByBoringSsl() {
        return !content().identity().stream().allMatch(BoringTls::supportsIdentity);
    }

    /// The log of all ports with this context.
    RefusalLog refusals() {
        return refusals;
    }

    /// Ends the checks for changed files, which otherwise continue until the garbage collector
    /// finds this context unused. The context keeps working with the content that it has.
    public void stopReloading() {
        files.close();
    }

    /// When the certificate in use expires; empty if there is none.
    public synchronized Optional<Instant> expiry() {
        current();
        return content.chain().stream().findFirst()
                .map(certificate -> certificate.getNotAfter().toInstant());
    }

    /// Returns a test of whether a connection that is opened now has outlived its certificates: a
    /// file has changed since, or a certificate of one of the two sides has expired.
    public BooleanSupplier outdated() {
        SSLContext first = current();
        return () -> current() != first || expiry().filter(clock.instant()::isAfter).isPresent();
    }

    /// Closes a connection within a second after the revocation list has come to name a certificate
    /// of its other side. Call it after the handshake.
    ///
    /// @return the connection; fails if the list names such a certificate already
    public CompletableFuture<Channel> closeWhenRevoked(Channel connection) {
        return revocations.add(connection);
    }

    /// The common name of the certificate in use; empty if there is none.
    public synchronized Optional<String> commonName() {
        current();
        return content.chain().stream().findFirst().flatMap(TlsNames::common);
    }

    /// The file, subject and expiry of the certificate in use; empty if there is none.
    public synchronized Optional<String> describeCertificate() {
        current();
        return content.chain().stream().findFirst().map(own -> "the certificate of "
                + own.getSubjectX500Principal() + " in " + settings.certificate().orElseThrow()
                + ", valid until " + own.getNotAfter().toInstant());
    }

    /// Returns a context for libraries that keep one, such as Java's HTTP client. Each of its new
    /// connections uses the current files.
    public SSLContext renewed() {
        return RenewedContext.of(this::current);
    }

    /// Checks this side's certificate as the other side of a connection would, except for the host.
    ///
    /// @param other a server if this is a client, and the reverse
    /// @return the reason if it would reject the certificate; empty if it would accept it
    public Optional<String> refusalBy(TlsContext other) {
        X509Certificate[] chain = content().chain().toArray(X509Certificate[]::new);
        if (chain.length == 0 || other.settings.trustsAnybody()) {
            return Optional.empty();
        }
        try {
            var judge = new CheckedTrust(other.settings, other.content(), other.revocations, clock);
            if (server) {
                judge.checkServerTrusted(chain, "UNKNOWN");
            } else {
                judge.checkClientTrusted(chain, "UNKNOWN");
            }
            return Optional.empty();
        } catch (CertificateException e) {
            return Optional.of(settings.certificate().orElseThrow() + ": " + e.getMessage());
        }
    }

    private synchronized TlsContent content() {
        return content;
    }

    /// Creates the TLS handler for an accepted connection, with BoringSSL if that suits the client.
    /// The handler must be added to a pipeline, which frees it.
    ///
    /// @param hello the first record of the connection
    /// @see #engine(boolean, List)
    synchronized SslHandler accept(
            boolean asksClients, List<String> applicationProtocols, ClientHello hello) {
        SSLContext java = current();
        return boring.filter(tls -> hello.offersTls13())
                .filter(tls -> !asksClients || provider == TlsProvider.BORINGSSL
                        || BoringTls.hasAlpnMarker(hello) || hello.needsHybridKeyExchange())
                .flatMap(tls -> tls.accept(asksClients, applicationProtocols))
                .orElseGet(() -> JavaTls.handler(engine(java, asksClients, applicationProtocols)));
    }

    /// Creates the server side of a TLS connection, for servers that do not use Netty. It is closed
    /// when the client's certificate is revoked.
    ///
    /// @param asksClients whether a client must present a certificate
    /// @param applicationProtocols protocols offered by ALPN, the preferred one first. If the
    ///        client supports none of them, the connection continues without an ALPN protocol.
    public SSLEngine engine(boolean asksClients, List<String> applicationProtocols) {
        Supplier<SSLEngine> create = () -> engine(current(), asksClients, applicationProtocols);
        return asksClients ? revocations.add(create) : create.get();
    }

    private SSLEngine engine(
            SSLContext java, boolean asksClients, List<String> applicationProtocols) {
        SSLEngine engine = java.createSSLEngine();
        engine.setUseClientMode(false);
        settings.protocols().apply(engine).setNeedClientAuth(asksClients);
        engine.setHandshakeApplicationProtocolSelector((self, wanted) ->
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
        SSLParameters parameters = settings.protocols().apply(engine).getSSLParameters();
        if (!settings.trustsAnybody()) {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
        engine.setSSLParameters(parameters);
        return JavaTls.handler(engine);
    }

    /// Like [#connect], with BoringSSL and only for HTTP/1.1. BoringSSL refuses some valid
    /// certificates, so if the handshake fails, the caller tries a connection with [#connect]. The
    /// handler must be added to a pipeline, which frees it.
    ///
    /// @return empty if BoringSSL cannot be used
    public synchronized Optional<SslHandler> connectNatively(String host, int port) {
        current();
        return boring.flatMap(tls -> tls.connect(host, port, !settings.trustsAnybody()));
    }
}
