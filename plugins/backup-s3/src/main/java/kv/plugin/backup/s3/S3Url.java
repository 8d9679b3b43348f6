package kv.plugin.backup.s3;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.net.Url;

/// The parts of `s3://BUCKET/PATH?endpoint=URL&region=NAME&path-style=BOOLEAN`.
///
/// @param folder precedes the names of all objects; empty, or ends with a slash
/// @param pathStyle whether requests name the bucket in their path, and not in the host name
record S3Url(String bucket, String folder, Optional<URI> endpoint, Optional<String> region,
        boolean pathStyle) {

    private static final List<String> PARAMETERS = List.of("endpoint", "region", "path-style");

    /// @throws IllegalArgumentException if the URL is invalid. The message does not repeat it,
    ///     because it may contain keys
    static S3Url parse(URI url) {
        require(!url.isOpaque() && url.getRawFragment() == null, "its form is s3://BUCKET/PATH");
        Url parts = Url.of(url);
        require(parts.user().isEmpty(),
                "keys belong in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
        require(parts.authority().matches("[\\w.-]+"),
                "its form is s3://BUCKET/PATH; give a server as ?endpoint=https://HOST:PORT");
        Map<String, String> given = parameters(url.getRawQuery());
        Optional<URI> endpoint = Optional.ofNullable(given.get("endpoint")).map(S3Url::endpoint);
        String style = given.getOrDefault("path-style", String.valueOf(endpoint.isPresent()));
        require(style.matches("true|false"), "path-style must be true or false");
        String folder = (url.getPath() + "/").replaceAll("/+", "/").substring(1);
        return new S3Url(parts.authority(), folder, endpoint,
                Optional.ofNullable(given.get("region")), Boolean.parseBoolean(style));
    }

    private static Map<String, String> parameters(String query) {
        Map<String, String> given = new HashMap<>();
        for (String parameter : query == null ? new String[0] : query.split("&")) {
            String[] pair = parameter.split("=", 2);
            require(PARAMETERS.contains(pair[0]) && pair.length == 2 && !pair[1].isEmpty(),
                    "its parameters are " + String.join(", ", PARAMETERS) + ", each with a value");
            given.put(pair[0], URLDecoder.decode(pair[1], StandardCharsets.UTF_8));
        }
        return given;
    }

    private static URI endpoint(String text) {
        // The SDK finds no host in a name with an underscore.
        require(text.matches("https?://([a-zA-Z0-9.-]+|\\[[0-9a-fA-F:.]+])(:\\d+)?(/[\\w./-]*)?"),
                "the endpoint must be http:// or https:// and a host without underscores");
        return URI.create(text);
    }

    private static void require(boolean condition, String rule) {
        if (!condition) {
            throw new IllegalArgumentException("invalid S3 URL: " + rule);
        }
    }

    @Override
    public String toString() {
        return "s3://" + bucket + "/" + folder;
    }
}
