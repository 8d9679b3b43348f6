package kv.net;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.regex.Pattern;

/// A URL, with the parts that Go's `net/url` finds in it. [URI] carries URLs through kvd's
/// interfaces, but finds no host in `http://stack_store:2379` or `http://:2379`.
///
/// @param text the whole URL, with the scheme in lower case
/// @param scheme may be empty
/// @param user what precedes `@`, decoded: a name, or `name:password`
/// @param authority the host and the port as written, but decoded; may be empty
/// @param path decoded; may be empty
public record Url(String text, String scheme, Optional<String> user, String authority,
        String path) {

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final String TLS_SUFFIX = "+tls";
    private static final Pattern ILLEGAL_URI_CHARS = Pattern.compile("[ \"<>\\\\^`{|}]");

    /// @throws IllegalArgumentException if Go would refuse the text; the message is Go's
    public static Url parse(String text) {
        return new UrlParser(text).url();
    }

    /// Parses a URL that is carried as a [URI].
    ///
    /// @throws IllegalArgumentException if Go would refuse it
    public static Url of(URI url) {
        return parse(url.toString());
    }

    /// The host, without the brackets around an IPv6 address; may be empty.
    public String host() {
        String host = authority.substring(0, portColonIndex());
        return host.startsWith("[") && host.endsWith("]")
                ? host.substring(1, host.length() - 1) : host;
    }

    /// Whether a colon follows the host. The number after it may be missing.
    public boolean hasPortColon() {
        return portColonIndex() < authority.length();
    }

    /// The port, which may be too large for TCP; -1 if there is none.
    public int port() {
        if (portColonIndex() + 1 >= authority.length()) {
            return -1;
        }
        try {
            return Integer.parseInt(authority.substring(portColonIndex() + 1));
        } catch (NumberFormatException e) {
            return Integer.MAX_VALUE;
        }
    }

    private int portColonIndex() {
        int colon = authority.lastIndexOf(':');
        return colon >= 0 && UrlParser.isPort(authority.substring(colon))
                ? colon : authority.length();
    }

    /// Whether the scheme is one with TLS: `https`, `unixs`, or a plugin's that ends in `+tls`.
    public boolean secure() {
        return !plainScheme().equals(scheme);
    }

    /// The scheme of the same transport without TLS.
    public String plainScheme() {
        return isTcp() ? "http" : isUnix() ? "unix"
                : scheme.endsWith(TLS_SUFFIX)
                ? scheme.substring(0, scheme.length() - TLS_SUFFIX.length()) : scheme;
    }

    /// Whether the scheme is `http` or `https`.
    public boolean isTcp() {
        return scheme.equals("http") || scheme.equals("https");
    }

    /// Whether the scheme is `unix` or `unixs`.
    public boolean isUnix() {
        return scheme.equals("unix") || scheme.equals("unixs");
    }

    /// Whether etcd knows the scheme. Any other needs a transport plugin.
    public boolean hasEtcdScheme() {
        return isTcp() || isUnix();
    }

    /// Where to connect: the host with the port, or else with the port of the scheme.
    public HostPort address() {
        return new HostPort(host(), port() >= 0 ? port() : secure() ? HTTPS_PORT : HTTP_PORT);
    }

    /// Whether the host is `localhost` or a loopback address.
    public boolean isLoopback() {
        return host().equals("localhost")
                || IpAddresses.parse(host()).filter(ip -> ip.isLoopbackAddress()).isPresent();
    }

    /// Converts this URL to a [URI], and escapes the characters that only Go allows unescaped.
    ///
    /// @throws IllegalArgumentException if a [URI] cannot hold it
    public URI toUri() {
        // Leave a URL with such a character in its host alone: Go refuses the escape there.
        String escaped = ILLEGAL_URI_CHARS.matcher(authority).find() ? text
                : ILLEGAL_URI_CHARS.matcher(text).replaceAll(found ->
                        String.format("%%%02X", (int) found.group().charAt(0)));
        try {
            return new URI(escaped);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("parse \"" + text + "\": " + e.getReason(), e);
        }
    }

    @Override
    public String toString() {
        return text;
    }
}
