package kv.transport.tls.chain;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1Encodable;

/// The syntax of the names in certificates and in name constraints.
final class NameSyntax {

    private static final Pattern LABEL = Pattern.compile("[!-~]+");
    private static final Pattern HOST_LABEL = Pattern.compile("\\w[\\w-]*");
    private static final Pattern MAILBOX = Pattern.compile(
            "(?:\"(?<quoted>(?:[^\"\\\\\\x00\\t\\r\\n]|\\\\[^\\x00\\r\\n])*+)\""
                    + "|(?<plain>(?:[\\w!#$%&'*+/=?^`{|}~.-]|\\\\.)++))@(?<domain>.*)");
    private static final Pattern URI = Pattern.compile("(?<scheme>[A-Za-z][A-Za-z0-9+.-]*+:)?"
            + "(?://(?<authority>[^/?#]*+))?(?<path>[^?#]*+)(?:\\?[^#]*+)?(?<fragment>.*)");
    private static final Pattern AUTHORITY = Pattern.compile("(?:[\\w.~!$&'()*+,;=:%@-]*@)?"
            + "(?<host>\\[[\\p{XDigit}:.]++]|[\\w.~!$&'()*+,;=<>\"-]*+)(?::\\d*+)?");
    private static final Pattern BAD_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");

    /// An email address.
    ///
    /// @param local the part before the `@`, without quoting
    /// @param domain in lower case
    record Mailbox(String local, String domain) {
    }

    private NameSyntax() {
    }

    /// The text of a DNS name, email address or URI.
    static String ascii(ASN1Encodable name) {
        String text = new String(Asn1.taggedBytes(name), StandardCharsets.ISO_8859_1);
        Asn1.require(text.chars().allMatch(c -> c <= Byte.MAX_VALUE), "a name is not ASCII");
        return text;
    }

    /// Whether a name is empty, or consists of labels of visible characters.
    static boolean isDomain(String name) {
        return name.isEmpty() || allLabelsMatch(name, LABEL);
    }

    /// Whether a name consists of labels of letters, digits, underscores and hyphens, none of which
    /// begins with a hyphen.
    static boolean isHostName(String name) {
        return allLabelsMatch(name, HOST_LABEL);
    }

    private static boolean allLabelsMatch(String name, Pattern label) {
        return Arrays.stream(name.split("\\.", -1)).allMatch(label.asMatchPredicate());
    }

    /// Parses an email address (RFC 2821); empty if it is malformed.
    static Optional<Mailbox> parseMailbox(String address) {
        Matcher parts = MAILBOX.matcher(address);
        if (!parts.matches() || !isDomain(parts.group("domain"))) {
            return Optional.empty();
        }
        boolean quoted = parts.group("quoted") != null;
        String local = parts.group(quoted ? "quoted" : "plain").replaceAll("\\\\(.)", "$1");
        return quoted || !("." + local + ".").contains("..")
                ? Optional.of(new Mailbox(local, parts.group("domain").toLowerCase(Locale.ROOT)))
                : Optional.empty();
    }

    /// The host of a URI; an empty text if it has none. [java.net.URI] refuses more than Go does,
    /// such as a space in the path.
    ///
    /// @throws IllegalArgumentException if the URI is malformed
    static String uriHost(String uri) {
        String fault = "\"" + uri + "\" is not a URI";
        Matcher parts = URI.matcher(uri);
        Asn1.require(uri.chars().noneMatch(Character::isISOControl) && parts.matches(), fault);
        String authority = Objects.toString(parts.group("authority"), "");
        String path = parts.group("path");
        boolean opaque = parts.group("scheme") != null && !path.startsWith("/");
        Matcher host = AUTHORITY.matcher(authority);
        Asn1.require(host.matches() && isDomain(host.group("host"))
                && (opaque || !path.matches("[^/:]*+:.*"))
                && !BAD_ESCAPE.matcher(authority + (opaque ? "" : path) + parts.group("fragment"))
                        .find(), fault);
        return host.group("host");
    }
}
