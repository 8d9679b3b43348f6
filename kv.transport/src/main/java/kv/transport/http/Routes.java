package kv.transport.http;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import kv.api.spi.http.HttpHandler;

/// The path handlers of one port, by prefix. Immutable.
///
/// A prefix covers its own path and everything below it. The longest matching prefix is used: if
/// `/a` and `/a/b` have handlers, the path `/a/b/c` belongs to `/a/b`, and `/ab` to neither of
/// them.
final class Routes {

    private final TreeMap<String, HttpHandler> byPrefix = new TreeMap<>();
    private final int longestPrefix;

    /// @throws IllegalArgumentException if two handlers have the same prefix (the message names
    ///         both) or a prefix is not an absolute path
    Routes(List<HttpHandler> handlers) {
        for (HttpHandler handler : handlers) {
            handler.prefixes().forEach(prefix -> add(prefix, handler));
        }
        longestPrefix = byPrefix.keySet().stream().mapToInt(String::length).max().orElse(0);
    }

    private void add(String prefix, HttpHandler handler) {
        if (!prefix.startsWith("/") || prefix.length() > 1 && prefix.endsWith("/")) {
            throw new IllegalArgumentException("HTTP path prefix \"" + prefix + "\" of "
                    + handler.getClass().getName()
                    + " must begin with a slash and not end with one");
        }
        HttpHandler other = byPrefix.putIfAbsent(prefix, handler);
        if (other != null) {
            throw new IllegalArgumentException("two handlers for HTTP path " + prefix + ": "
                    + other.getClass().getName() + " and " + handler.getClass().getName());
        }
    }

    Optional<HttpHandler> find(String path) {
        // Each turn copies the prefix, so a long path must not be shortened segment by segment.
        String prefix = path.length() <= longestPrefix
                ? path : path.substring(0, path.lastIndexOf('/', longestPrefix));
        while (!prefix.isEmpty()) {
            HttpHandler handler = byPrefix.get(prefix);
            if (handler != null) {
                return Optional.of(handler);
            }
            prefix = prefix.substring(0, prefix.lastIndexOf('/'));
        }
        return Optional.ofNullable(byPrefix.get("/"));
    }
}
