package kv.net;

import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Chooses the proxy for a connection from the variables `HTTP_PROXY`, `HTTPS_PROXY` and
/// `NO_PROXY`, by the rules of Go. Any thread.
public final class HttpProxies {

    /// The proxies in the environment of this process.
    public static final HttpProxies SYSTEM = new HttpProxies(System.getenv());

    private final Optional<Url> http;
    private final Optional<Url> https;
    private final List<String> noProxyEntries;
    private final Set<HostPort> ownListeners = ConcurrentHashMap.newKeySet();

    /// Reads the proxy variables from an environment. A value that is not a URL means no proxy,
    /// and is logged as a warning.
    public HttpProxies(Map<String, String> environment) {
        http = proxy(environment, "HTTP_PROXY");
        https = proxy(environment, "HTTPS_PROXY");
        noProxyEntries = Stream.of(variable(environment, "NO_PROXY").orElse("").split(","))
                .map(entry -> entry.strip().toLowerCase(Locale.ROOT))
                .filter(entry -> !entry.isEmpty()).toList();
    }

    private static Optional<String> variable(Map<String, String> environment, String name) {
        return Stream.of(name, name.toLowerCase(Locale.ROOT))
                .map(spelling -> environment.getOrDefault(spelling, ""))
                .filter(value -> !value.isEmpty()).findFirst();
    }

    private static Optional<Url> proxy(Map<String, String> environment, String name) {
        Optional<String> text = variable(environment, name);
        Optional<Url> proxy = text.flatMap(HttpProxies::parseProxy);
        if (text.isPresent() && proxy.isEmpty()) {
            String spelling = text.get().equals(environment.get(name))
                    ? name : name.toLowerCase(Locale.ROOT);
            // Without the value and the parser's error, which may contain a password.
            System.getLogger(HttpProxies.class.getName()).log(System.Logger.Level.WARNING,
                    spelling + " is ignored, because it is not a valid URL; percent-encode"
                            + " characters such as # and / in its password");
        }
        return proxy;
    }

    private static Optional<Url> parseProxy(String text) {
        try {
            // In `ann:12#34@host`, a part of the login would be taken for the proxy's address.
            String afterAuthority = text.replaceFirst("^([^/?#]*://)?[^/?#]*", "");
            return Optional.of(Url.parse(text.contains("://") ? text : "http://" + text))
                    .filter(url -> !url.host().isEmpty() && !afterAuthority.contains("@"));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// Keeps the connections to a listener of this process away from all proxies.
    ///
    /// @return ends that, for when the listener closes
    public Runnable addOwnListener(Url url) {
        if (!url.isTcp()) {
            return () -> { };
        }
        ownListeners.add(url.address());
        return () -> ownListeners.remove(url.address());
    }

    /// The proxy for HTTP requests to a URL; empty for a direct connection.
    public Optional<Url> forHttp(Url target) {
        return (target.secure() ? https : http).filter(url -> !bypassesProxy(target));
    }

    /// The proxy for gRPC, which needs a tunnel and so takes `HTTPS_PROXY` also without TLS.
    public Optional<Url> forGrpc(Url target) {
        return https.filter(url -> !bypassesProxy(target));
    }

    /// The proxy for S3 and its credential services. A link-local address gets none, because the
    /// proxy would reach its own machine's service there.
    ///
    /// Two rules of the AWS SDK apply too, because released setups rely on them: `HTTP_PROXY` can
    /// serve `https` URLs, and an entry of `NO_PROXY` can have `*` anywhere.
    public Optional<Url> forS3(Url target) {
        String host = target.host().toLowerCase(Locale.ROOT);
        if (bypassesProxy(target)
                || IpAddresses.parse(host).filter(InetAddress::isLinkLocalAddress).isPresent()
                || noProxyEntries.stream().anyMatch(entry -> matchesWildcards(entry, host))) {
            return Optional.empty();
        }
        Optional<Url> usual = forHttp(target);
        return usual.filter(proxy -> proxy.scheme().equals("http")).or(() -> http).or(() -> usual);
    }

    private static boolean matchesWildcards(String entry, String host) {
        return host.matches(Pattern.quote(entry).replace("*", "\\E.*\\Q").replace("|", "\\E|\\Q"));
    }

    /// Names the settings to check after a failure at a proxy that this object has chosen. The text
    /// has no password.
    public String advice(Url proxy, Url target) {
        // Compares identities, because both variables often have the same value.
        String variable = https.orElse(null) == proxy ? "HTTPS_PROXY" : "HTTP_PROXY";
        return "check the proxy " + proxy.authority() + " in " + variable + ", or list "
                + target.host() + " in NO_PROXY";
    }

    /// Whether the URL of any proxy has a user.
    public boolean hasLogin() {
        return http.flatMap(Url::user).isPresent() || https.flatMap(Url::user).isPresent();
    }

    /// The value of `Proxy-Authorization`, if the proxy's URL has a user.
    public static Optional<String> authorization(Url proxy) {
        return proxy.user().map(user -> user.contains(":") ? user : user + ":")
                .map(login -> login.getBytes(StandardCharsets.UTF_8))
                .map(login -> "Basic " + Base64.getEncoder().encodeToString(login));
    }

    /// Returns where to connect to a proxy.
    ///
    /// @throws IllegalArgumentException if it is not reached by plain HTTP
    public static HostPort address(Url proxy) {
        if (!proxy.scheme().equals("http")) {
            throw new IllegalArgumentException("cannot use a proxy with the scheme "
                    + proxy.scheme() + "; set HTTP_PROXY and HTTPS_PROXY to http URLs, or list the"
                    + " host in NO_PROXY");
        }
        return proxy.address();
    }

    private boolean bypassesProxy(Url target) {
        return !target.isTcp() || target.host().isEmpty() || target.isLoopback()
                || ownListeners.contains(target.address())
                || noProxyEntries.stream().anyMatch(entry -> matches(entry, target.address()));
    }

    /// Whether an entry of `NO_PROXY` matches the target. An entry is `*`, a network, or an address
    /// or a domain with an optional port.
    private static boolean matches(String entry, HostPort target) {
        Optional<InetAddress> ip = IpAddresses.parse(target.host());
        if (entry.equals("*")) {
            return true;
        }
        if (entry.matches(".+/[0-9]{1,3}")) {
            return ip.filter(address -> inNetwork(entry, address)).isPresent();
        }
        HostPort listed = HostPort.parse(entry).orElse(new HostPort(entry, target.port()));
        return listed.port() == target.port() && (ip.isPresent()
                ? ip.equals(IpAddresses.parse(listed.host()))
                : inDomain(listed.host(), target.host().toLowerCase(Locale.ROOT)));
    }

    private static boolean inNetwork(String network, InetAddress address) {
        int slash = network.lastIndexOf('/');
        byte[] base = IpAddresses.parse(network.substring(0, slash))
                .map(InetAddress::getAddress).orElse(new byte[0]);
        byte[] bytes = address.getAddress();
        int freeBits = Byte.SIZE * bytes.length - Integer.parseInt(network.substring(slash + 1));
        return base.length == bytes.length && freeBits >= 0
                && new BigInteger(1, base).xor(new BigInteger(1, bytes)).bitLength() <= freeBits;
    }

    /// Whether the host is in the entry's domain. An entry with a leading `.` or `*.` matches only
    /// subdomains.
    private static boolean inDomain(String entry, String host) {
        String domain = entry.startsWith("*.") ? entry.substring(1) : entry;
        return domain.startsWith(".") ? host.endsWith(domain)
                : !domain.isEmpty() && ("." + host).endsWith("." + domain);
    }
}
