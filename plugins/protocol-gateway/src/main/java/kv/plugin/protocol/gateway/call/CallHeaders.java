package kv.plugin.protocol.gateway.call;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.spi.http.HttpExchange;

/// Maps HTTP headers to gRPC metadata.
final class CallHeaders {

    private static final String METADATA = "Grpc-Metadata-";
    private static final String ORDINARY = "grpcgateway-";

    private CallHeaders() {
    }

    /// Returns the value of a metadata key. A key `x` comes from the header `Grpc-Metadata-X`. The
    /// keys `authorization` and `x-forwarded-for` are first looked up in the headers of these
    /// names, and the key `grpcgateway-x` in the header `X`.
    static Optional<String> metadata(HttpExchange exchange, String key) {
        if (key.equals("authorization") || key.equals("x-forwarded-for")) {
            return exchange.header(key).or(() -> exchange.header(METADATA + key));
        }
        return key.startsWith(ORDINARY)
                ? exchange.header(key.substring(ORDINARY.length()))
                : exchange.header(METADATA + key);
    }

    /// Returns the call's timeout in nanoseconds, from the header `Grpc-Timeout`: a number and one
    /// of the units H, M, S, m, u, n.
    ///
    /// @return [Long#MAX_VALUE] if the header is missing or 0
    /// @throws KvException if the header is malformed
    static long timeoutNs(HttpExchange exchange) {
        String timeout = exchange.header("Grpc-Timeout").orElse("");
        if (timeout.isEmpty()) {
            return Long.MAX_VALUE;
        }
        try {
            int last = timeout.length() - 1;
            long count = Long.parseLong(timeout, 0, last, 10);
            return count == 0 ? Long.MAX_VALUE : unit(timeout.charAt(last)).toNanos(count);
        } catch (IllegalArgumentException e) {
            throw new KvException(
                    StatusCode.INVALID_ARGUMENT, "invalid grpc-timeout: " + timeout);
        }
    }

    private static TimeUnit unit(char letter) {
        return switch (letter) {
            case 'H' -> TimeUnit.HOURS;
            case 'M' -> TimeUnit.MINUTES;
            case 'S' -> TimeUnit.SECONDS;
            case 'm' -> TimeUnit.MILLISECONDS;
            case 'u' -> TimeUnit.MICROSECONDS;
            case 'n' -> TimeUnit.NANOSECONDS;
            default -> throw new IllegalArgumentException("no unit of time: " + letter);
        };
    }
}
