package kv.server.telemetry;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The caller's span, from the metadata entry `traceparent` (W3C Trace Context).
///
/// @param trace id of the trace, 16 bytes in hexadecimal
/// @param span id of the caller's span, 8 bytes in hexadecimal
/// @param sampled whether the caller records its span
record TraceParent(String trace, String span, boolean sampled) {

    static final String KEY = "traceparent";

    private static final Pattern FORMAT = Pattern.compile("(?!ff)[0-9a-f]{2}"
            + "-(?!0{32})([0-9a-f]{32})-(?!0{16})([0-9a-f]{16})-([0-9a-f]{2})(-.*)?");

    /// Reads the entry; empty if it has another format, which the specification ignores.
    static Optional<TraceParent> parse(String text) {
        Matcher parts = FORMAT.matcher(text);
        return parts.matches() ? Optional.of(new TraceParent(parts.group(1), parts.group(2),
                (HexFormat.fromHexDigits(parts.group(3)) & 1) == 1)) : Optional.empty();
    }
}
