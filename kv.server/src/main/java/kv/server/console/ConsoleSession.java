package kv.server.console;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import kv.api.KvException;
import kv.api.service.ClientCall;
import kv.api.service.Services;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.client.ClientSession;
import kv.api.spi.client.ClientTls;
import kv.member.config.ServerConfig;
import kv.member.loop.Clock;
import kv.net.HttpProxies;
import kv.net.Url;
import kv.transport.tls.TlsContext;
import kv.transport.tls.TlsFailures;
import kv.transport.tls.TlsProvider;
import kv.transport.tls.TlsSettings;
import kv.transport.tls.file.BadTlsFile;
import kv.transport.tls.file.TlsFile;

/// The session of a member's console. It sends a login only to its own member, and to members whose
/// certificate it has verified. Thread-safe; a call for one member may block for a handshake.
///
/// If the configured CA, or else a CA of the system, has signed this member's certificate, it must
/// have signed those of the others too. Otherwise a handshake shows for each member whether a CA or
/// this member's certificate file verifies it, and the rest get an [AnonymousSession]. That choice
/// may be outdated without harm, because a session that takes logins verifies each connection.
public final class ConsoleSession implements ClientSession {

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
    /// Long, because the other member logs each refusal of its certificate.
    private static final Duration CHOICE_LIFETIME = Duration.ofHours(1);
    private static final Duration SILENCE_LIFETIME = Duration.ofSeconds(5);

    private final ClientSession own;
    private final String ownUrl;
    private final Runnable endProxyBypass;
    private final List<String> advertisedUrls;
    /// The sessions that verify certificates, in the order in which they are tried.
    private final List<ClientSession> verifying = new ArrayList<>();
    private final Optional<ClientSession> anonymous;
    private final Map<String, Route> routes = new ConcurrentHashMap<>();

    /// The session and the URL with which an endpoint is called, until a time.
    private record Route(ClientSession session, String url, long endNs) {

        Route(ClientSession session, String url, Duration lifetime) {
            this(session, url, Clock.SYSTEM.nowNs() + lifetime.toNanos());
        }
    }

    /// @param url the member's client port. Its certificate is not checked, because the connection
    ///     does not leave this process, even if `HTTPS_PROXY` is set
    public ConsoleSession(ClientProvider client, ServerConfig config, URI url) {
        TlsSettings caller = config.security().client().caller();
        ownUrl = url.toString();
        advertisedUrls = config.cluster().advertiseClient().stream().map(URI::toString).toList();
        endProxyBypass = HttpProxies.SYSTEM.addOwnListener(Url.of(url));
        own = client.connect(ClientOptions.to(List.of(ownUrl))
                .with(tls(caller, Optional.empty(), true)));
        // The first endpoint decides whether logins need TLS.
        boolean secure = Url.of(url).secure();
        ClientOptions members = ClientOptions.to(List.of(secure ? ownUrl : advertisedUrls.stream()
                .filter(advertised -> advertised.startsWith("https:")).findFirst().orElse(ownUrl)));
        TlsSettings server = config.security().client().server();
        boolean hasFile = secure && server.certificate().isPresent();
        boolean signed = hasFile && isVerified(server, caller);
        if (hasFile && !signed) {
            verifying.add(client.connect(members.with(tls(caller, server.certificate(), false))));
        }
        verifying.add(client.connect(members.with(tls(caller, caller.authorities(), false))));
        anonymous = signed ? Optional.empty() : Optional.of(new AnonymousSession(client.connect(
                members.with(tls(TlsSettings.STANDARD, Optional.empty(), true)))));
    }

    private static ClientTls tls(
            TlsSettings caller, Optional<TlsFile> authorities, boolean trustsAnybody) {
        return new ClientTls(caller.certificate().map(TlsFile::path),
                caller.key().map(TlsFile::path), authorities.map(TlsFile::path), trustsAnybody);
    }

    private static boolean isVerified(TlsSettings server, TlsSettings caller) {
        try {
            TlsContext port = TlsContext.forServer(server, TlsProvider.JAVA);
            port.stopReloading();
            TlsContext judge = TlsContext.forClient(caller);
            judge.stopReloading();
            return port.refusalBy(judge).isEmpty();
        } catch (BadTlsFile replacedSinceTheStart) {
            return false;
        }
    }

    private Route route(String endpoint) {
        if (anonymous.isEmpty()) {
            return new Route(verifying.getFirst(), endpoint, 0);
        }
        if (advertisedUrls.contains(endpoint)) {
            return new Route(own, ownUrl, 0);
        }
        long nowNs = Clock.SYSTEM.nowNs();
        routes.values().removeIf(route -> nowNs - route.endNs() > 0);
        Route route = routes.get(endpoint);
        if (route == null) {
            route = probe(endpoint);
            routes.put(endpoint, route);
        }
        return route;
    }

    private Route probe(String endpoint) {
        if (!endpoint.matches("(https|unixs|[^:]*\\+tls):.*")) {
            return new Route(verifying.getLast(), endpoint, CHOICE_LIFETIME);
        }
        for (ClientSession session : verifying) {
            try {
                session.page(endpoint, "/version", PROBE_TIMEOUT);
                return new Route(session, endpoint, CHOICE_LIFETIME);
            } catch (KvException failure) {
                if (!TlsFailures.refusedCertificate(failure.getMessage())) {
                    return new Route(session, endpoint, SILENCE_LIFETIME);
                }
            }
        }
        return new Route(anonymous.orElseThrow(), endpoint, CHOICE_LIFETIME);
    }

    @Override
    public Services services() {
        return own.services();
    }

    @Override
    public Services servicesOf(String endpoint) {
        Route route = route(endpoint);
        return route.session().servicesOf(route.url());
    }

    @Override
    public boolean takesLogin(String url) {
        return verifying.getLast().takesLogin(url);
    }

    @Override
    public String page(String endpoint, String path) {
        Route route = route(endpoint);
        return route.session().page(route.url(), path);
    }

    @Override
    public String page(String endpoint, String path, Duration timeout) {
        Route route = route(endpoint);
        return route.session().page(route.url(), path, timeout);
    }

    @Override
    public String post(String endpoint, String path, String json, ClientCall call) {
        Route route = route(endpoint);
        return route.session().post(route.url(), path, json, call);
    }

    @Override
    public boolean awaitConnected() {
        return own.awaitConnected();
    }

    @Override
    public void close() {
        own.close();
        verifying.forEach(ClientSession::close);
        anonymous.ifPresent(ClientSession::close);
        endProxyBypass.run();
    }
}
