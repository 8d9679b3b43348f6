package kv.plugin.api.v2.http;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Set;
import kv.net.Url;

/// Parses the peer URLs in requests about members, with the same checks as in etcd. Stateless.
final class PeerUrls {

    private static final Gson GSON = new Gson();
    private static final Set<String> SCHEMES = Set.of("http", "https", "unix", "unixs");

    private PeerUrls() {
    }

    /// Parses a body of the form `{"peerURLs":[…]}`.
    ///
    /// @throws IllegalArgumentException if a URL is invalid; the message is for the client
    static List<String> read(String body) {
        List<String> urls;
        try {
            JsonObject json = GSON.fromJson(body, JsonObject.class);
            urls = json == null || !json.has("peerURLs") ? List.of()
                    : json.getAsJsonArray("peerURLs").asList().stream()
                            .map(JsonElement::getAsString).toList();
        } catch (RuntimeException e) { // Gson has many kinds
            throw new IllegalArgumentException("invalid JSON: " + e.getMessage(), e);
        }
        if (urls.isEmpty()) {
            throw new IllegalArgumentException("no valid URLs given");
        }
        urls.forEach(PeerUrls::check);
        return urls.stream().sorted().toList();
    }

    private static void check(String text) {
        Url url = Url.parse(text.strip());
        if (!SCHEMES.contains(url.scheme())) {
            throw new IllegalArgumentException(
                    "URL scheme must be http, https, unix, or unixs: " + text);
        }
        if (url.scheme().startsWith("http") && (url.host().isEmpty() || url.port() < 0)) {
            throw new IllegalArgumentException(
                    "URL address does not have the form \"host:port\": " + text);
        }
        if (url.scheme().startsWith("http") && !url.path().isEmpty()) {
            throw new IllegalArgumentException("URL must not contain a path: " + text);
        }
    }
}
