package kv.plugin.protocol.http2.grpc;

import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.StatusCode;

/// Parses the header field `grpc-timeout`: up to eight digits and a unit, such as `4999m`.
final class Timeout {

    private static final int MAX_LENGTH = 9;

    private Timeout() {
    }

    /// Parses a value.
    ///
    /// @return the timeout in nanoseconds
    /// @throws KvException `Internal`, with the text of etcd's gRPC library, if the value is
    ///     malformed
    static long ns(CharSequence text) {
        if (text.length() < 2) {
            throw malformed("transport: timeout string is too short: \"" + text + '"');
        }
        if (text.length() > MAX_LENGTH) {
            throw malformed("transport: timeout string is too long: " + CallStatus.quoted(text));
        }
        TimeUnit unit = unit(text);
        long amount = 0;
        for (int i = 0; i < text.length() - 1; i++) {
            int digit = text.charAt(i) - '0';
            if (digit < 0 || digit > 9) {
                throw malformed("strconv.ParseUint: parsing \""
                        + text.subSequence(0, text.length() - 1) + "\": invalid syntax");
            }
            amount = amount * 10 + digit;
        }
        return unit.toNanos(amount);
    }

    private static TimeUnit unit(CharSequence text) {
        return switch (text.charAt(text.length() - 1)) {
            case 'H' -> TimeUnit.HOURS;
            case 'M' -> TimeUnit.MINUTES;
            case 'S' -> TimeUnit.SECONDS;
            case 'm' -> TimeUnit.MILLISECONDS;
            case 'u' -> TimeUnit.MICROSECONDS;
            case 'n' -> TimeUnit.NANOSECONDS;
            default -> throw malformed(
                    "transport: timeout unit is not recognized: \"" + text + '"');
        };
    }

    private static KvException malformed(String reason) {
        return new KvException(StatusCode.INTERNAL, "malformed grpc-timeout: " + reason);
    }
}
