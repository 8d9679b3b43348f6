package kv.server.port;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import kv.api.process.ProcessUser;
import kv.api.process.ResourceShortage;
import kv.api.report.TrustReport;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.config.PortSecurity;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.member.log.Log;
import kv.net.Url;
import kv.server.trust.PortTrust;
import kv.transport.tls.TlsContext;
import kv.transport.tls.TlsPort;
import kv.transport.tls.TlsProvider;
import kv.transport.tls.TlsSettings;
import kv.transport.tls.file.BadTlsFile;
import kv.transport.tls.file.OwnCertificate;
import kv.transport.tls.file.RevokedCertificates;

/// Loads the certificates that the configured URLs need, and gives each port its TLS settings.
/// Confined to the main thread, except where noted.
public final class TlsPorts implements AutoCloseable {

    private static final Log LOG = Log.of(TlsPorts.class);

    private final ServerConfig config;
    private final Function<String, RevokedCertificates> earlier;
    private final PortSecurity clients;
    private final PortSecurity peers;
    private final Optional<TlsContext> client;
    private final Optional<TlsContext> peer;
    private final List<TlsContext> opened = new CopyOnWriteArrayList<>();
    private TlsContext toPeers;

    /// For a process that saves no history of revocations, and so knows only those of this run.
    ///
    /// @throws RefusedStart if a certificate is missing or cannot be used
    public TlsPorts(ServerConfig config) {
        this(config, port -> RevokedCertificates.NONE);
        client.ifPresent(TlsContext::rememberRevocations);
    }

    /// @param earlier returns what earlier lists of the `client` or `peer` port have revoked
    /// @throws RefusedStart if a certificate is missing or cannot be used
    public TlsPorts(ServerConfig config, Function<String, RevokedCertificates> earlier) {
        this.config = config;
        this.earlier = earlier;
        List<URI> clientUrls = Stream.concat(config.listen().client().stream(),
                config.listen().clientHttp().stream()).toList();
        clients = certified("client", config.security().client(), Stream.concat(
                clientUrls.stream(), config.listen().metrics().stream()).toList(), config);
        peers = certified("peer", config.security().peer(), config.listen().peer(), config);
        client = open(config, clients, Stream.concat(
                missing(clientUrls, "TLS key/cert (--cert-file, --key-file) must be"
                        + " provided for client url %s with HTTPS scheme"),
                missing(config.listen().metrics(), "client TLS key/cert (--cert-file, --key-file)"
                        + " must be provided for metrics secure url")).findFirst());
        peer = open(config, peers, config.listen().peer().stream()
                .filter(TlsPorts::secure).findFirst()
                .map(url -> "cannot listen on TLS for " + Url.of(url).authority()
                        + ": KeyFile and CertFile are not presented (--peer-cert-file,"
                        + " --peer-key-file)"));
        client.ifPresent(context -> kept(context, TrustReport.CLIENT));
        peer.ifPresent(context -> kept(context, TrustReport.PEER));
        if (client.isPresent() && !clients.caller().certificate()
                .equals(clients.server().certificate())) {
            toClientPorts(); // etcd opens connections with this certificate, kvd only verifies it
        }
        peer.flatMap(this::refusalByMembers).ifPresent(refusal -> LOG.warn(
                "other members will refuse this member's certificate", "error", refusal));
    }

    /// The reason if members with the same flags would refuse this one, as a server or as a client.
    private Optional<String> refusalByMembers(TlsContext port) {
        TlsContext caller = toPeers();
        return port.refusalBy(caller)
                .or(() -> peers.asksCallers() ? caller.refusalBy(port) : Optional.empty());
    }

    /// When the certificates of the `client` and `peer` ports expire, for those that have one.
    public SortedMap<String, Instant> expiries() {
        SortedMap<String, Instant> expiries = new TreeMap<>();
        client.flatMap(TlsContext::expiry).ifPresent(at -> expiries.put("client", at));
        peer.flatMap(TlsContext::expiry).ifPresent(at -> expiries.put("peer", at));
        return expiries;
    }

    /// Describes the `client` and `peer` ports, for those that have TLS.
    public List<PortTrust> trust() {
        List<PortTrust> ports = new ArrayList<>();
        client.ifPresent(context -> ports.add(new PortTrust(TrustReport.CLIENT, clients, context)));
        peer.ifPresent(context -> ports.add(new PortTrust(TrustReport.PEER, peers, context)));
        return ports;
    }

    /// Whether loading the certificates may create a self-signed one in the data directory.
    public static boolean createsFiles(ServerConfig config) {
        return config.security().client().ownCertificate()
                        && !OwnCertificate.exists(fixtures(config, "client"))
                || config.security().peer().ownCertificate()
                        && !OwnCertificate.exists(fixtures(config, "peer"));
    }

    private static Path fixtures(ServerConfig config, String kind) {
        return config.member().dataDirectory().resolve("fixtures").resolve(kind);
    }

    /// Registers when the certificates of the ports expire, and whether BoringSSL would help.
    public void bind(MetricRegistry metrics) {
        client.ifPresent(context -> bind(metrics, "client", context));
        peer.ifPresent(context -> bind(metrics, "peer", context));
        if (client.isPresent()) {
            metrics.gauge("kvd_tls_boringssl_recommended", "1 if --tls-provider is not set, so that"
                    + " clients with certificates get Java's TLS although BoringSSL is available.",
                    Map.of(), () -> recommendsBoringSsl() ? 1 : 0);
        }
    }

    private static void bind(MetricRegistry metrics, String port, TlsContext context) {
        metrics.gauge("kvd_tls_certificate_expiry_timestamp_seconds", "When the certificate of a"
                + " port expires, in seconds since 1970.", Map.of("port", port),
                () -> context.expiry().map(Instant::getEpochSecond).orElse(0L));
    }

    /// An operator who has set the flag, even to `auto`, has decided already. Any thread.
    private boolean recommendsBoringSsl() {
        return config.security().provider().isEmpty() && clientsGetJavaTls()
                && client.orElseThrow().canUseBoringSsl();
    }

    /// Starts the [CipherWarmUp] if clients will need Java's cipher. Does not wait for it.
    public void warmUpCipher() {
        if (clientsGetJavaTls()) {
            CipherWarmUp.start();
        }
    }

    private boolean clientsGetJavaTls() {
        if (client.isEmpty()) {
            return false;
        }
        return !client.get().canUseBoringSsl()
                || clients.asksCallers() && provider(config) != TlsProvider.BORINGSSL;
    }

    /// Loads the certificate of the console. Without one of its own, the console has that of the
    /// client ports.
    ///
    /// @param atStop gets what must be closed when the console stops
    /// @param trust gets the description of the console's port
    /// @return creates the server side of each connection
    /// @throws RefusedStart if a file cannot be used
    public static Supplier<SSLEngine> console(ServerConfig config, Consumer<AutoCloseable> atStop,
            Consumer<PortTrust> trust) {
        PortSecurity security =
                certified("client", config.security().console(), config.listen().admin(), config);
        TlsContext context = open(config, security, missing(config.listen().admin(), "TLS key/cert"
                + " (--admin-cert-file, --admin-key-file) must be provided for the console's url"
                + " %s").findFirst()).orElseThrow();
        atStop.accept(context::stopReloading);
        trust.accept(new PortTrust(TrustReport.CONSOLE, security, context));
        return () -> context.engine(security.asksCallers(), List.of("http/1.1"));
    }

    /// For each URL that requires TLS, returns the error message of a missing certificate.
    private static Stream<String> missing(List<URI> urls, String text) {
        return urls.stream().filter(TlsPorts::secure).map(text::formatted);
    }

    /// Loads the certificates of the client or the peer ports.
    ///
    /// @param missing the error message for a missing certificate; empty if no URL needs one
    private static Optional<TlsContext> open(
            ServerConfig config, PortSecurity security, Optional<String> missing) {
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        if (security.server().certificate().isEmpty() && security.server().key().isEmpty()) {
            throw RefusedStart.because("no certificate", missing.get())
                    .advise("set a certificate file and its key file, or use an http:// URL");
        }
        TlsSettings server = security.server();
        if (!server.names().isEmpty() && !server.hosts().isEmpty()) {
            throw RefusedStart.because("discovery failed", "AllowedCNs and AllowedHostnames are"
                    + " mutually exclusive (cns=" + quoted(server.names()) + ", hostnames="
                    + quoted(server.hosts()) + ")").advise("set only one of the two flags");
        }
        try {
            return Optional.of(TlsContext.forServer(server, provider(config)));
        } catch (BadTlsFile e) {
            throw unusable(e);
        }
    }

    private static TlsProvider provider(ServerConfig config) {
        return config.security().provider().orElseGet(TlsProvider::chosen);
    }

    private static String quoted(Set<String> words) {
        return words.stream().map(word -> '"' + word + '"')
                .collect(Collectors.joining(" ", "[", "]"));
    }

    private static RefusedStart unusable(BadTlsFile file) {
        String remedy = ResourceShortage.in(file).equals(Optional.of(ResourceShortage.RIGHTS))
                ? "make that file readable for user " + ProcessUser.describe()
                : "correct that file";
        return RefusedStart.because("a certificate cannot be used", file)
                .advise(remedy + " and start again; later changes need no restart");
    }

    /// The TLS context for connections to other members. It is loaded at the first call. Any
    /// thread.
    ///
    /// @throws RefusedStart if a file cannot be used
    public synchronized TlsContext toPeers() {
        if (toPeers == null) {
            try {
                toPeers = kept(
                        TlsContext.forMember(peers.caller(), provider(config)), TrustReport.PEER);
            } catch (BadTlsFile e) {
                throw unusable(e);
            }
        }
        return toPeers;
    }

    /// TLS for outgoing connections to the client ports of members. As in etcd, the settings for
    /// peers apply if there are none for clients.
    ///
    /// @throws RefusedStart if a file cannot be used
    public TlsContext toClientPorts() {
        try {
            TlsSettings settings = clients.caller();
            return settings.certificate().isEmpty() && settings.authorities().isEmpty()
                    ? toPeers() : kept(TlsContext.forClient(settings));
        } catch (BadTlsFile e) {
            throw unusable(e);
        }
    }

    private TlsContext kept(TlsContext context, String port) {
        context.refuseAlso(() -> earlier.apply(port));
        return kept(context);
    }

    private TlsContext kept(TlsContext context) {
        opened.add(context);
        return context;
    }

    /// Ends the checks for changed files. Any thread.
    @Override
    public void close() {
        opened.forEach(TlsContext::stopReloading);
    }

    /// TLS settings of a client or metrics URL; empty for a plain URL.
    ///
    /// @param comparesAddresses whether a client's address must match its certificate
    public Optional<TlsPort> client(URI url, boolean comparesAddresses) {
        return client.filter(context -> secure(url)).map(context -> new TlsPort(context,
                clients.asksCallers(), comparesAddresses, shared(url, config.listen().client())));
    }

    /// TLS settings of a peer URL; empty for a plain URL.
    public Optional<TlsPort> peer(URI url) {
        return peer.filter(context -> secure(url)).map(context -> new TlsPort(context,
                peers.asksCallers(), peers.checksAddresses(), shared(url, config.listen().peer())));
    }

    /// Whether `urls` contains the same address with and without TLS. Then one port serves both.
    public static boolean shared(URI url, List<URI> urls) {
        return !url.toString().endsWith(":0") && urls.stream().anyMatch(other ->
                secure(other) != secure(url) && address(other).equals(address(url)));
    }

    private static String address(URI url) {
        return Url.of(url).plainScheme() + ":" + url.getRawSchemeSpecificPart();
    }

    /// Whether the URL's scheme requires TLS.
    public static boolean secure(URI url) {
        return Url.of(url).secure();
    }

    /// Returns the settings of the client or the peer ports. If a flag requests a self-signed
    /// certificate, it is created and added.
    ///
    /// @param kind `client` or `peer`
    private static PortSecurity certified(
            String kind, PortSecurity asked, List<URI> urls, ServerConfig config) {
        boolean named = asked.server().certificate().isPresent()
                || asked.server().key().isPresent();
        if (named && urls.stream().noneMatch(TlsPorts::secure)) {
            LOG.warn("scheme is http or unix while key and cert files are present; ignoring key and"
                    + " cert files", kind + "-urls", urls);
        }
        if (!asked.ownCertificate() || named) {
            return asked;
        }
        String option = kind.equals("peer") ? "--peer-auto-tls" : "--auto-tls";
        if (config.security().ownCertificateYears() == 0) {
            throw RefusedStart.because("failed to get " + kind + " self-signed certs",
                    "selfSignedCertValidity is invalid,it should be greater than 0");
        }
        try {
            TlsSettings own = TlsSettings.selfSigned(OwnCertificate.files(option,
                    fixtures(config, kind),
                    urls.stream().map(TlsPorts::host).distinct().toList(),
                    config.security().ownCertificateYears()), asked.server().protocols());
            // The console may need the history of a list that this port does not apply.
            boolean judges = asked.asksCallers() || asked.server().revoked().isPresent();
            TlsSettings server = !judges ? own : new TlsSettings(own.certificate(),
                    own.key(), asked.server().authorities(), asked.server().revoked(),
                    asked.server().names(), asked.server().hosts(), false, own.protocols());
            return new PortSecurity(server, own, asked.asksCallers(), false, true);
        } catch (IOException e) {
            throw RefusedStart.because("cannot make a certificate for " + option, e);
        }
    }

    private static String host(URI url) {
        return Url.of(url).host().isEmpty() ? "localhost" : Url.of(url).host();
    }
}
