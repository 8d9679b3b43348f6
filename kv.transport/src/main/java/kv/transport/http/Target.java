package kv.transport.http;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/// The request target: path and query.
///
/// @param rawPath the path as received
/// @param rawQuery the query as received, with the question mark; may be empty
/// @param path the decoded path
/// @param query the decoded query parameters
record Target(String rawPath, String rawQuery, String path, Map<String, List<String>> query) {

    /// Parses a target in origin form (`/a?b`) or absolute form (`http://h/a?b`).
    ///
    /// @throws IllegalArgumentException if it has neither form or invalid escapes
    static Target of(String uri) {
        String origin = uri;
        int scheme = uri.indexOf("://");
        if (scheme > 0 && !uri.startsWith("/")) {
            int path = uri.indexOf('/', scheme + 3);
            origin = path < 0 ? "/" : uri.substring(path);
        }
        if (!origin.startsWith("/")) {
            throw new IllegalArgumentException("not a path: " + uri);
        }
        int mark = origin.indexOf('?');
        String rawPath = mark < 0 ? origin : origin.substring(0, mark);
        String rawQuery = mark < 0 ? "" : origin.substring(mark);
        if (mark < 0 && origin.indexOf('%') < 0 && origin.indexOf('#') < 0) {
            return new Target(rawPath, rawQuery, rawPath, Map.of());
        }
        var decoder = new QueryStringDecoder(origin);
        return new Target(rawPath, rawQuery, decoder.path(), decoder.parameters());
    }

    /// Returns the same target with another path.
    Target at(String other) {
        return other.equals(rawPath) ? this
                : new Target(other, rawQuery, new QueryStringDecoder(other).path(), query);
    }

    /// Returns the path without empty, `.` and `..` elements. A trailing slash is kept.
    String cleanPath() {
        if (!rawPath.contains("//") && !rawPath.contains("/.")) {
            return rawPath;
        }
        Deque<String> kept = new ArrayDeque<>();
        for (String element : rawPath.split("/")) {
            if (element.equals("..")) {
                kept.pollLast();
            } else if (!element.isEmpty() && !element.equals(".")) {
                kept.addLast(element);
            }
        }
        String clean = "/" + String.join("/", kept);
        return rawPath.endsWith("/") && clean.length() > 1 ? clean + "/" : clean;
    }
}
