package kv.transport.http;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The reason why a request is invalid. As Go's server does, the response contains the reason in
/// the status line and in the body, has no length, and closes the connection.
///
/// @param code the status code
/// @param reason the text of the status line
record Malformed(int code, String reason) {

    static final Malformed TOO_LARGE = new Malformed(413, "Request Entity Too Large");
    static final Malformed NO_ROOM = new Malformed(503, "Service Unavailable");

    private static final Pattern HOST = Pattern.compile("[\\w!$%&'()*+,.:;=\\[\\]~-]*");

    /// Checks the request line and the header fields; empty if they are valid.
    static Optional<Malformed> of(HttpRequest request) {
        List<String> codings = request.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING);
        if (!codings.isEmpty() && request.protocolVersion().equals(HttpVersion.HTTP_1_1)
                && !String.join(",", codings).equalsIgnoreCase("chunked")) {
            return Optional.of(new Malformed(501, "Not Implemented"));
        }
        DecoderResult read = request.decoderResult();
        if (read.isFailure()) {
            return Optional.of(of(read.cause()));
        }
        if (request.method().name().equals("PRI")) {
            return Optional.of(badRequest(""));
        }
        if (request.protocolVersion().majorVersion() != 1) {
            return Optional.of(new Malformed(505,
                    "HTTP Version Not Supported: unsupported protocol version"));
        }
        return hostFault(request).or(() -> targetFault(request)).or(() -> expectFault(request));
    }

    /// The reason for a failure of Netty's decoder.
    static Malformed of(Throwable cause) {
        return switch (cause) {
            case TooLongHttpHeaderException failure -> tooLongHeader();
            case TooLongHttpLineException failure -> tooLongHeader();
            case RequestDecoder.NoRoom failure -> NO_ROOM;
            default -> badRequest("");
        };
    }

    private static Malformed tooLongHeader() {
        return new Malformed(431, "Request Header Fields Too Large");
    }

    private static Malformed badRequest(String detail) {
        return new Malformed(400, "Bad Request" + detail);
    }

    /// Checks the `Host` header: a request of HTTP/1.1 must have exactly one (RFC 9112 §3.2).
    private static Optional<Malformed> hostFault(HttpRequest request) {
        int hosts = request.headers().getAll(HttpHeaderNames.HOST).size();
        if (hosts == 0 && request.protocolVersion().equals(HttpVersion.HTTP_1_1)) {
            return Optional.of(badRequest(": missing required Host header"));
        }
        if (hosts > 1) {
            return Optional.of(badRequest(": too many Host headers"));
        }
        return HOST.matcher(request.headers().get(HttpHeaderNames.HOST, "")).matches()
                ? Optional.empty() : Optional.of(badRequest(": malformed Host header"));
    }

    private static Optional<Malformed> targetFault(HttpRequest request) {
        if (request.uri().equals("*") && request.method().equals(HttpMethod.OPTIONS)) {
            return Optional.empty();
        }
        try {
            Target.of(request.uri());
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(badRequest(""));
        }
    }

    private static Optional<Malformed> expectFault(HttpRequest request) {
        return request.headers().get(HttpHeaderNames.EXPECT, "").isEmpty()
                || expectsContinue(request)
                ? Optional.empty() : Optional.of(new Malformed(417, "Expectation Failed"));
    }

    /// Whether the request has the only expectation that can be met.
    static boolean expectsContinue(HttpRequest request) {
        return request.headers().containsValue(
                HttpHeaderNames.EXPECT, HttpHeaderValues.CONTINUE, true);
    }

    FullHttpResponse response() {
        String body = code + " " + reason;
        var response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, new HttpResponseStatus(code, reason),
                Unpooled.copiedBuffer(body, StandardCharsets.UTF_8));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, "text/plain; charset=utf-8")
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        return response;
    }
}
