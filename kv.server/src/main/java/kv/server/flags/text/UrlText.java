package kv.server.flags.text;

import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import kv.net.IpAddresses;
import kv.net.Url;

/// Parses and checks URLs in flags. They have the form `scheme://host:port`, without a path, and
/// are separated by commas.
public final class UrlText {

    private static final Pattern SCHEME = Pattern.compile("[A-Za-z][-+.A-Za-z0-9]*://");
    private static final Pattern BARE_ADDRESS = Pattern.compile("[0-9.]+:[0-9]+");

    private UrlText() {
    }

    /// Parses a list of URLs. The result is sorted, without duplicates; empty for empty text.
    public static List<URI> list(String text) {
        TreeMap<String, URI> sorted = new TreeMap<>();
        if (!text.isEmpty()) {
            Arrays.stream(text.split(",", -1)).map(String::strip)
                    .forEach(url -> sorted.put(url, one(url)));
        }
        return List.copyOf(sorted.values());
    }

    /// Parses one URL, with any scheme.
    ///
    /// @throws BadValue with etcd's text if it is invalid
    public static URI one(String text) {
        if (BARE_ADDRESS.matcher(text).matches()) {
            throw new BadValue("parse \"" + text
                    + "\": first path segment in URL cannot contain colon");
        }
        if (!SCHEME.matcher(text).lookingAt()) {
            throw unknownScheme(text);
        }
        if (text.matches("(?s).*[@?#].*")) {
            throw new BadValue("URL must not contain a user, query or fragment: " + text);
        }
        try {
            Url url = Url.parse(text);
            if (url.isTcp() && !url.hasPortColon()) {
                throw new BadValue("URL address does not have the form \"host:port\": " + text);
            }
            if (url.isTcp() && !url.path().isEmpty()) {
                throw new BadValue("URL must not contain a path: " + text);
            }
            return url.toUri();
        } catch (IllegalArgumentException e) {
            throw new BadValue(e.getMessage());
        }
    }

    /// Parses a URL that has one of etcd's schemes.
    ///
    /// @throws BadValue with etcd's text if it is invalid
    public static URI ofEtcd(String text) {
        URI url = one(text);
        if (!Url.of(url).hasEtcdScheme()) {
            throw unknownScheme(text);
        }
        return url;
    }

    /// etcd's error for a URL whose scheme nothing knows.
    public static BadValue unknownScheme(Object url) {
        return new BadValue("URL scheme must be http, https, unix, or unixs: " + url);
    }

    /// Whether a listener can use the URL: the host must be `localhost`, or an IP address without a
    /// zone.
    public static boolean bindable(URI url) {
        String host = Url.of(url).host();
        return !Url.of(url).isTcp() || host.equals("localhost")
                || !host.contains("%") && IpAddresses.parse(host).isPresent();
    }

    /// Whether the URL has port 0, for which the system assigns a free port.
    public static boolean anyPort(URI url) {
        return !Url.of(url).isUnix() && Url.of(url).port() == 0;
    }
}
