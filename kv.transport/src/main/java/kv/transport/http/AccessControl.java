package kv.transport.http;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.net.IpAddresses;
import kv.net.RefusalLog;
import kv.net.Url;

/// Keeps web pages out of a port, unless `--cors` and `--host-whitelist` admit them. Does not apply
/// to gRPC, which a page cannot send without a preflight. Any thread.
///
/// - A page of another origin is refused before its request acts, because browsers send simple
///   requests and WebSockets without asking.
/// - After DNS rebinding, the browser takes the port for the page's own origin. Only the header
///   `Host` shows that.
///
/// @param clientPort whether the port has CORS headers, answers `OPTIONS`, and has etcd's path
///     alias `/v3beta`
/// @param origins the value of `--cors`; `*` admits all pages
/// @param hosts the value of `--host-whitelist`; `*` admits all names
/// @param ownUrls returns the URLs under which the server is known
/// @param authenticates returns whether authentication is enabled on this port
public record AccessControl(boolean clientPort, Set<String> origins, Set<String> hosts,
        Supplier<Stream<String>> ownUrls, BooleanSupplier authenticates) {

    private static final System.Logger LOG = System.getLogger(AccessControl.class.getName());
    private static final RefusalLog REFUSALS = new RefusalLog(LOG);
    private static final int MAX_LOGGED_CHARS = 300;
    private static final String ALL = "*";
    private static final String OLD_GATEWAY = "/v3beta/";
    private static final String GATEWAY = "/v3/";

    /// The kind of listener at which a request has arrived.
    enum Listening {
        /// Safe from DNS rebinding, because the certificate lacks the page's name.
        TLS,
        PLAIN_LOOPBACK,
        /// Its clients may know it under any name.
        PLAIN_OTHER
    }

    /// Brings origins and hosts into the form that browsers send.
    public AccessControl {
        origins = origins.stream().map(AccessControl::inBrowserForm)
                .collect(Collectors.toUnmodifiableSet());
        hosts = hosts.stream().map(AccessControl::hostName).collect(Collectors.toUnmodifiableSet());
    }

    /// Admits everything, and adds no headers.
    public static AccessControl none() {
        return new AccessControl(false, Set.of(ALL), Set.of(), Stream::empty, () -> false);
    }

    /// Returns the same rules for a peer port or a metrics port, where nobody logs in.
    public AccessControl forOtherPort() {
        return new AccessControl(false, origins, hosts, ownUrls, () -> false);
    }

    /// Applies the rules to a handler on a plain listener that has no [HttpSite].
    ///
    /// @param loopback whether the listener has a loopback address
    public HttpHandler guard(HttpHandler handler, boolean loopback) {
        Listening listening = loopback ? Listening.PLAIN_LOOPBACK : Listening.PLAIN_OTHER;
        return new HttpHandler() {
            @Override
            public Set<String> prefixes() {
                return handler.prefixes();
            }

            @Override
            public void handle(HttpExchange exchange) {
                intercept(exchange, listening, () -> false).ifPresentOrElse(
                        refusal -> refusal.sendTo(exchange), () -> handler.handle(exchange));
            }
        };
    }

    /// Returns the path that selects the request's handler. It differs from the requested path only
    /// for the alias `/v3beta`.
    String path(String asked) {
        return clientPort && asked.startsWith(OLD_GATEWAY)
                ? GATEWAY + asked.substring(OLD_GATEWAY.length()) : asked;
    }

    /// Returns a response if the request must not reach a handler: status 421 for an unknown host,
    /// status 403 for a foreign page, or the response to OPTIONS.
    ///
    /// @param needsLogin see [HttpHandler#needsLogin]
    Optional<Answer> intercept(
            HttpExchange request, Listening listening, BooleanSupplier needsLogin) {
        String host = request.header("Host").orElse("");
        if (!admitsHost(host, listening)) {
            logRefusal("--host-whitelist does not name the host " + hostName(host));
            return Optional.of(Answer.misdirected(hostName(host)));
        }
        if (!admitsSender(request, needsLogin)) {
            String value = request.header("Origin").map(AccessControl::inFlagForm).orElse(ALL);
            logRefusal("it is from a web page that needs --cors=" + value);
            return Optional.of(Answer.foreignOrigin(value));
        }
        return clientPort && request.method().equals("OPTIONS")
                ? Optional.of(Answer.empty()) : Optional.empty();
    }

    /// Returns whether an admitted WebSocket may send a further request. A page that has got in
    /// only because it needs a token may not once authentication is disabled.
    BooleanSupplier admitsLater(HttpExchange handshake, Listening listening) {
        var open = new AccessControl(clientPort, origins, hosts, ownUrls, () -> false);
        boolean lasts = handshake.header("Origin").isEmpty()
                || open.admitsHost(handshake.header("Host").orElse(""), listening)
                        && open.admitsSender(handshake, () -> false);
        return lasts ? () -> true : authenticates;
    }

    private boolean admitsSender(HttpExchange request, BooleanSupplier needsLogin) {
        return origins.contains(ALL) || request.header("Origin")
                .map(page -> admitsOrigin(page, needsLogin) || isOwnOrigin(page, request))
                .orElseGet(() -> !isEmbeddedInOtherSite(request));
    }

    private static void logRefusal(String reason) {
        String line = "rejected an HTTP request: "
                + reason.substring(0, Math.min(reason.length(), MAX_LOGGED_CHARS));
        if (REFUSALS.isNew(line)) {
            LOG.log(System.Logger.Level.WARNING, line);
        }
    }

    /// As in etcd, a whitelist applies to every plain listener of the client port.
    private boolean admitsHost(String host, Listening listening) {
        boolean checked = clientPort && !hosts.isEmpty() ? listening != Listening.TLS
                : listening == Listening.PLAIN_LOOPBACK && !origins.contains(ALL)
                        && !authenticates.getAsBoolean();
        return !checked || isKnown(hostName(host));
    }

    /// Whether no stranger decides where a host name leads.
    private boolean isKnown(String name) {
        return name.isEmpty() || name.equals("localhost") || name.endsWith(".localhost")
                || hosts.contains(ALL) || hosts.contains(name)
                || IpAddresses.parse(name).isPresent()
                || ownUrls.get().anyMatch(url -> hasHost(url, name));
    }

    private static boolean hasHost(String url, String name) {
        try {
            return hostName(Url.parse(url).host()).equals(name);
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    /// A browser adds no token by itself, so a page gains nothing where it needs one. An operator
    /// who has named origins wants no others even there.
    private boolean admitsOrigin(String origin, BooleanSupplier needsLogin) {
        return origins.isEmpty() ? authenticates.getAsBoolean() && needsLogin.getAsBoolean()
                : origins.contains(inBrowserForm(origin));
    }

    /// Many WebSocket libraries send the server's own address as their origin. In other requests,
    /// an unknown name is a sign of DNS rebinding.
    private boolean isOwnOrigin(String origin, HttpExchange request) {
        String host = request.header("Host").orElse("");
        String scheme = origin.startsWith("https:") || origin.startsWith("wss:")
                ? "https://" : "http://";
        String authority = origin.replaceFirst("^[a-z]+://", "").replaceFirst("/$", "");
        return inBrowserForm(scheme + authority).equals(inBrowserForm(scheme + host))
                && (request.header("Upgrade").filter("websocket"::equalsIgnoreCase).isPresent()
                        || isKnown(hostName(host)));
    }

    /// Images, scripts and frames are fetched without an origin. A link may lead to the port.
    private static boolean isEmbeddedInOtherSite(HttpExchange request) {
        return request.header("Sec-Fetch-Site").filter(site -> site.endsWith("-site")).isPresent()
                && request.header("Sec-Fetch-Dest").filter("document"::equals).isEmpty();
    }

    /// Returns the CORS headers of the response. With `--cors=*`, every response has them, even if
    /// the request has no origin.
    ///
    /// @param header returns a header of the request, or null
    Map<String, String> corsHeaders(
            Function<String, String> header, Listening listening, BooleanSupplier needsLogin) {
        String origin = header.apply("Origin");
        boolean all = origins.contains(ALL);
        if (!clientPort || !all && (origin == null || !admitsOrigin(origin, needsLogin))
                || !admitsHost(Optional.ofNullable(header.apply("Host")).orElse(""), listening)) {
            return Map.of();
        }
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Access-Control-Allow-Headers", "accept, content-type, authorization");
        headers.put("Access-Control-Allow-Methods", "POST, GET, OPTIONS, PUT, DELETE");
        headers.put("Access-Control-Allow-Origin", all || origins.isEmpty() ? ALL : origin);
        return headers;
    }

    /// `--cors` needs a port, as in etcd, but browsers leave out the scheme's default.
    private static String inBrowserForm(String origin) {
        String lower = origin.toLowerCase(Locale.ROOT);
        String port = defaultPort(lower);
        return lower.endsWith(port) ? lower.substring(0, lower.length() - port.length()) : lower;
    }

    /// The value of `--cors` that admits an origin. Files and sandboxed frames have no URL.
    private static String inFlagForm(String origin) {
        if (!origin.startsWith("http://") && !origin.startsWith("https://")) {
            return ALL;
        }
        return origin.matches(".*:[0-9]{1,5}") ? origin : origin + defaultPort(origin);
    }

    private static String defaultPort(String origin) {
        return origin.startsWith("https:") ? ":443" : ":80";
    }

    /// A host in lower case, without port, brackets and final dot.
    private static String hostName(String host) {
        int bracket = host.indexOf(']');
        int colon = host.indexOf(':');
        String name = host.startsWith("[") && bracket > 0 ? host.substring(1, bracket)
                : colon >= 0 && colon == host.lastIndexOf(':') ? host.substring(0, colon) : host;
        return (name.endsWith(".") ? name.substring(0, name.length() - 1) : name)
                .toLowerCase(Locale.ROOT);
    }
}
