package kv.plugin.protocol.http2.header;

import io.netty.util.AsciiString;
import java.io.PrintStream;
import java.util.regex.Pattern;
import kv.api.text.SecretRedactor;

/// Writes the header fields of all requests to standard error if the environment variable `GODEBUG`
/// contains `http2debug=2`, in the format of Go's HTTP/2 server. Any thread.
final class HeaderLog {

    private static final Pattern SWITCH = Pattern.compile("(^|,)http2debug=2(,|$)");

    private final PrintStream out;

    HeaderLog(PrintStream out) {
        this.out = out;
    }

    /// Returns null if the log is off.
    ///
    /// @param variable the value of `GODEBUG`; null if it is not set
    static HeaderLog of(String variable, PrintStream out) {
        return variable != null && SWITCH.matcher(variable).find() ? new HeaderLog(out) : null;
    }

    void print(AsciiString name, AsciiString value) {
        String text = SecretRedactor.isSecretHeader(name) ? "(hidden)" : value.toString();
        out.println("http2: decoded hpack field header field " + quoted(name.toString()) + " = "
                + quoted(text));
    }

    /// Quotes a text. Control characters are escaped, so that a field cannot add lines to the log.
    private static String quoted(String text) {
        var quoted = new StringBuilder("\"");
        text.chars().forEach(c -> {
            if (c == '"' || c == '\\') {
                quoted.append('\\').append((char) c);
            } else if (c < ' ' || c > '~') {
                quoted.append("\\x%02x".formatted(c));
            } else {
                quoted.append((char) c);
            }
        });
        return quoted.append('"').toString();
    }
}
