package kv.transport.http.websocket;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The opening handshake of a WebSocket (RFC 6455 §4.2).
public final class Handshake {

    private static final String KEY_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

    private Handshake() {
    }

    /// Whether the client wants a WebSocket. The rest of the handshake may still be invalid.
    public static boolean requested(HttpRequest request) {
        return request.headers().containsValue("Upgrade", "websocket", true);
    }

    /// Returns the headers of the response; empty if the request is not a valid handshake.
    ///
    /// @param subprotocol empty for none
    public static Optional<Map<String, String>> accept(HttpRequest request, String subprotocol) {
        HttpHeaders headers = request.headers();
        String key = headers.get("Sec-WebSocket-Key", "");
        if (!requested(request) || !request.method().equals(HttpMethod.GET) || key.isEmpty()
                || !headers.containsValue("Connection", "upgrade", true)
                || !headers.containsValue("Sec-WebSocket-Version", "13", false)) {
            return Optional.empty();
        }
        Map<String, String> response = new LinkedHashMap<>();
        response.put("Upgrade", "websocket");
        response.put("Sec-WebSocket-Accept", digest(key + KEY_SUFFIX));
        if (!subprotocol.isEmpty()) {
            response.put("Sec-WebSocket-Protocol", subprotocol);
        }
        return Optional.of(response);
    }

    private static String digest(String text) {
        try {
            return Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-1")
                    .digest(text.getBytes(StandardCharsets.ISO_8859_1)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-1", e);
        }
    }
}
