package kv.api.spi.http;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kv.api.pb.etcdserverpb.AuthenticateRequest;

/// The `NAME:PASSWORD` of HTTP Basic. Both parts may contain colons, so only the names of the users
/// tell where the name ends. Immutable.
public final class BasicLogin {

    private static final String SCHEME = "Basic ";
    /// Bounds the work for a header that is full of colons.
    private static final int MAX_COLONS = 16;

    private final String text;

    private BasicLogin(String text) {
        this.text = text.contains(":") ? text : text + ":";
    }

    /// The HTTP Basic login of a request; empty if the request has none. A malformed login gets an
    /// empty name.
    public static Optional<BasicLogin> of(HttpExchange exchange) {
        return exchange.header("authorization")
                .filter(header -> header.regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
                .map(header -> new BasicLogin(decode(header.substring(SCHEME.length()).strip())));
    }

    private static String decode(String base64) {
        try {
            return ByteString.copyFrom(Base64.getDecoder().decode(base64)).toStringUtf8();
        } catch (IllegalArgumentException notBase64) {
            return "";
        }
    }

    /// Whether the text has several colons, so that its [#readings] depend on which users exist.
    public boolean ambiguous() {
        return text.indexOf(':') != text.lastIndexOf(':');
    }

    /// The ways to split the text into name and password, in the order to try them: one for each
    /// colon that ends an existing user's name, or else only the split at the first colon.
    public List<AuthenticateRequest> readings(Predicate<String> isUser) {
        List<AuthenticateRequest> found = new ArrayList<>();
        int colon = text.indexOf(':');
        for (int seen = 0; colon >= 0 && seen <= MAX_COLONS; seen++) {
            if (isUser.test(text.substring(0, colon))) {
                found.add(splitAt(colon));
            }
            colon = text.indexOf(':', colon + 1);
        }
        return found.isEmpty() ? List.of(splitAt(text.indexOf(':'))) : found;
    }

    private AuthenticateRequest splitAt(int colon) {
        return AuthenticateRequest.newBuilder().setName(text.substring(0, colon))
                .setPassword(text.substring(colon + 1)).build();
    }
}
