package kv.plugin.protocol.http2.grpc;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.plugin.protocol.http2.header.Fields;
import kv.plugin.protocol.http2.header.HeaderWriter;
import kv.plugin.protocol.http2.header.HeaderWriter.Repeated;

/// The result of a call, sent as trailers or as a response without messages. Immutable.
///
/// @param code gRPC's code
/// @param message the text for the client; may be empty
/// @param httpStatus the HTTP status of a response without messages; 0 if the status is sent as
///     trailers
record CallStatus(StatusCode code, String message, int httpStatus) implements Fields {

    /// The status that ends a successful call.
    static final CallStatus OK = new CallStatus(StatusCode.OK, "", 0);

    /// The header fields of a response that contains messages.
    static final Fields HEAD = out -> {
        out.status(200);
        out.repeated(Repeated.GRPC);
    };

    /// The header fields of a response that contains compressed messages.
    static final Fields GZIP_HEAD = out -> {
        HEAD.writeTo(out);
        out.field("grpc-encoding", "gzip");
    };

    private static final int MAX_REPEATED_CHARS = 256;
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    /// Quotes a header field of the client for a message.
    static String quoted(CharSequence text) {
        return '"' + shortened(text) + '"';
    }

    /// Shortens a header field of the client for a message, which flow control cannot hold back.
    static String shortened(CharSequence text) {
        return text.length() <= MAX_REPEATED_CHARS
                ? text.toString() : text.subSequence(0, MAX_REPEATED_CHARS) + "...";
    }

    /// Creates the status for an error, in the form of trailers.
    static CallStatus of(KvException refusal) {
        return new CallStatus(refusal.status(), refusal.getMessage(), 0);
    }

    /// Returns this status for a response that contains no messages, and therefore also needs an
    /// HTTP status.
    CallStatus alone(int status) {
        return new CallStatus(code, message, status);
    }

    @Override
    public void writeTo(HeaderWriter out) {
        if (httpStatus != 0) {
            out.status(httpStatus);
            out.repeated(Repeated.GRPC);
        }
        if (code == StatusCode.OK) {
            out.repeated(Repeated.GRPC_OK);
        } else {
            out.field("grpc-status", Integer.toString(code.number()));
            out.field("grpc-message", encoded(message));
        }
    }

    /// Percent-encodes all bytes that are not visible ASCII characters.
    private static String encoded(String text) {
        if (text.chars().allMatch(CallStatus::isPlain)) {
            return text;
        }
        var encoded = new StringBuilder();
        for (byte octet : text.getBytes(StandardCharsets.UTF_8)) {
            if (isPlain(octet)) {
                encoded.append((char) octet);
            } else {
                encoded.append('%').append(HEX.toHexDigits(octet));
            }
        }
        return encoded.toString();
    }

    private static boolean isPlain(int c) {
        return c >= ' ' && c <= '~' && c != '%';
    }
}
