package kv.net;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Parses one URL. It accepts and refuses the same texts as `url.Parse` of Go 1.26.
final class UrlParser {

    /// Splits a URL into its scheme, its authority with its path, and its fragment. Every text
    /// matches.
    private static final Pattern PARTS = Pattern.compile(
            "((?<scheme>[a-zA-Z][a-zA-Z0-9+.-]*):)?(?<body>[^?#]*)[^#]*(?<fragment>.*)",
            Pattern.DOTALL);
    private static final Pattern CONTROL_CHARACTER = Pattern.compile("[^#]*[\\x00-\\x1f\\x7f]");
    private static final Pattern USER = Pattern.compile("[-\\w.:~!$&'()*+,;=%@]*");
    private static final Pattern PORT = Pattern.compile("(:[0-9]*)?");
    private static final String HOST_PUNCTUATION = "-_.~!$&'()*+,;=:[]<>\"";
    private static final String ZONE_MARK = "%25";
    private static final int ASCII_END = 0x80;

    private final String text;

    UrlParser(String text) {
        this.text = text;
    }

    /// Whether the text is empty, or a colon with any digits.
    static boolean isPort(String text) {
        return PORT.matcher(text).matches();
    }

    Url url() {
        Matcher parts = PARTS.matcher(text);
        if (!parts.matches() || CONTROL_CHARACTER.matcher(text).lookingAt()) {
            throw parseError("net/url: invalid control character in URL");
        }
        if (text.startsWith(":")) {
            throw parseError("missing protocol scheme");
        }
        String scheme = Optional.ofNullable(parts.group("scheme")).orElse("");
        Url url = parseBody(scheme.toLowerCase(Locale.ROOT), parts.group("body"));
        decode(parts.group("fragment"));
        return url;
    }

    /// @param body what is between the scheme and the query
    private Url parseBody(String scheme, String body) {
        String whole = scheme + text.substring(scheme.length());
        if (!scheme.isEmpty() && !body.startsWith("/")) {
            return new Url(whole, scheme, Optional.empty(), "", "");
        }
        if (body.split("/", 2)[0].contains(":")) {
            throw parseError("first path segment in URL cannot contain colon");
        }
        if (!body.startsWith("//") || scheme.isEmpty() && body.startsWith("///")) {
            return new Url(whole, scheme, Optional.empty(), "", decode(body));
        }
        int slash = (body + "/").indexOf('/', 2);
        int at = body.lastIndexOf('@', slash - 1);
        String authority = authority(scheme, body.substring(Math.max(at + 1, 2), slash));
        Optional<String> user =
                at < 0 ? Optional.empty() : Optional.of(user(body.substring(2, at)));
        return new Url(whole, scheme, user, authority, decode(body.substring(slash)));
    }

    private String user(String user) {
        if (!USER.matcher(user).matches()) {
            throw parseError("net/url: invalid userinfo");
        }
        return Stream.of(user.split(":", 2)).map(this::decode).collect(Collectors.joining(":"));
    }

    private String authority(String scheme, String authority) {
        if (authority.lastIndexOf('[') > 0) {
            throw parseError("invalid IP-literal");
        }
        if (authority.startsWith("[")) {
            return parseBracketedHost(authority);
        }
        // Other schemes may have colons in the host.
        boolean web = scheme.equals("http") || scheme.equals("https");
        int colon = web ? authority.indexOf(':') : authority.lastIndexOf(':');
        requirePort(colon < 0 ? "" : authority.substring(colon));
        return host(authority);
    }

    private String parseBracketedHost(String authority) {
        int end = authority.lastIndexOf(']');
        if (end < 0) {
            throw parseError("missing ']' in host");
        }
        String port = authority.substring(end + 1);
        requirePort(port);
        String inside = authority.substring(1, end);
        int zone = (inside + ZONE_MARK).indexOf(ZONE_MARK);
        String address = host(inside.substring(0, zone)) + decode(inside.substring(zone),
                UrlParser::isHostByte, b -> b == '%' || b == ' ' || b < ASCII_END && isHostByte(b));
        if (IpAddresses.parse(address).isEmpty()) {
            throw parseError("invalid host: " + quoted(address) + " is not an IPv6 address");
        }
        if (!address.contains(":")) {
            throw parseError("invalid IP-literal");
        }
        return "[" + address + "]" + port;
    }

    private void requirePort(String port) {
        if (!isPort(port)) {
            throw parseError("invalid port " + quoted(port) + " after host");
        }
    }

    private String host(String host) {
        return decode(host, UrlParser::isHostByte, b -> b == '%' || b >= ASCII_END);
    }

    private static boolean isHostByte(int b) {
        return b >= ASCII_END || Character.isLetterOrDigit(b) || HOST_PUNCTUATION.indexOf(b) >= 0;
    }

    private String decode(String part) {
        return decode(part, unused -> true, unused -> true);
    }

    /// @param plain the bytes that may occur as themselves
    /// @param escaped the bytes that may occur as `%XX`
    private String decode(String part, IntPredicate plain, IntPredicate escaped) {
        String bytes =
                new String(part.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        var decoded = new ByteArrayOutputStream();
        int at = 0;
        while (at < bytes.length()) {
            char next = bytes.charAt(at);
            if (next == '%') {
                String escape = bytes.substring(at, Math.min(at + 3, bytes.length()));
                decoded.write(decodeEscape(escape, escaped));
                at += 3;
            } else if (plain.test(next)) {
                decoded.write(next);
                at++;
            } else {
                throw parseError("invalid character " + quoted("" + next) + " in host name");
            }
        }
        return decoded.toString(StandardCharsets.UTF_8);
    }

    private int decodeEscape(String escape, IntPredicate allowed) {
        if (!escape.matches("%\\p{XDigit}{2}")
                || !allowed.test(HexFormat.fromHexDigits(escape, 1, 3))) {
            throw parseError("invalid URL escape " + quoted(new String(
                    escape.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)));
        }
        return HexFormat.fromHexDigits(escape, 1, 3);
    }

    private IllegalArgumentException parseError(String reason) {
        return new IllegalArgumentException("parse " + quoted(text) + ": " + reason);
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
