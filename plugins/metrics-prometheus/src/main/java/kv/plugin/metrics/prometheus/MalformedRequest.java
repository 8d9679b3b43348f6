package kv.plugin.metrics.prometheus;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds the faults of a request that etcd refuses, but the JDK's server passes on.
///
/// @param status the status of the refusal
/// @param reason its text
record MalformedRequest(int status, String reason) {

    private static final Pattern METHOD = Pattern.compile("[\\w!#$%&'*+.^`|~-]+");
    private static final Pattern VERSION = Pattern.compile("HTTP/[0-9]\\.[0-9]");
    private static final Pattern HOST = Pattern.compile("[\\w!$%&'()*+,.:;=\\[\\]~-]*");
    private static final Pattern CONTROL = Pattern.compile("[\\x00-\\x08\\x0a-\\x1f\\x7f]");

    static final MalformedRequest BAD = new MalformedRequest(400, "Bad Request");

    /// Checks the request line and the header fields; empty if they are valid.
    static Optional<MalformedRequest> of(HttpExchange request) {
        Headers headers = request.getRequestHeaders();
        String version = request.getProtocol();
        if (!METHOD.matcher(request.getRequestMethod()).matches()
                || !VERSION.matcher(version).matches() || !hasValidValues(headers)) {
            return Optional.of(BAD);
        }
        if (!version.startsWith("HTTP/1")) {
            return Optional.of(new MalformedRequest(505, "HTTP Version Not Supported"));
        }
        List<String> hosts = headers.getOrDefault("Host", List.of());
        if (hosts.isEmpty() ? !version.equals("HTTP/1.0")
                : hosts.size() > 1 || !HOST.matcher(hosts.getFirst()).matches()) {
            return Optional.of(BAD);
        }
        return Optional.ofNullable(headers.getFirst("Expect"))
                .filter(expect -> !expect.isEmpty() && !expect.equalsIgnoreCase("100-continue"))
                .map(other -> new MalformedRequest(417, "Expectation Failed"));
    }

    private static boolean hasValidValues(Headers headers) {
        return headers.values().stream().flatMap(List::stream).noneMatch(CONTROL.asPredicate())
                && headers.getOrDefault("Content-Length", List.of()).stream()
                        .noneMatch(length -> length.startsWith("+"));
    }

    /// The body of the refusal.
    String text() {
        return status + " " + reason + "\n";
    }
}
