package kv.plugin.protocol.gateway.call;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpExchange.HttpBody;
import kv.api.spi.http.WebSocket;

/// Presents a WebSocket to a call as if it were a POST request. The first message is the request's
/// body. Each line of the response is sent as one message; status and headers are dropped.
public final class SocketExchange implements HttpExchange {

    private static final String BEARER = "Bearer";

    private final HttpExchange handshake;
    private final WebSocket socket;
    private byte[] body;

    /// @param handshake the request that has opened the socket
    /// @param body the first message
    public SocketExchange(HttpExchange handshake, WebSocket socket, byte[] body) {
        this.handshake = handshake;
        this.socket = socket;
        this.body = body;
    }

    /// Accepts a WebSocket if the request is its handshake.
    ///
    /// @param call called when the first message has arrived
    /// @return false if the request is not a handshake
    public static boolean open(HttpExchange request, Consumer<HttpExchange> call) {
        Optional<WebSocket> opened = request.webSocket(token(request).isPresent() ? BEARER : "");
        opened.ifPresent(socket -> socket.read(first -> {
            var exchange = new SocketExchange(request, socket, first);
            call.accept(exchange);
            exchange.body = new byte[0]; // the call has read it, and may last for days
        }));
        return opened.isPresent();
    }

    /// Browsers cannot set headers for a WebSocket, so they offer `Bearer` and the token as
    /// subprotocols.
    private static Optional<String> token(HttpExchange request) {
        return request.header("Sec-WebSocket-Protocol")
                .filter(offered -> offered.startsWith(BEARER + ","))
                .map(offered -> offered.substring(BEARER.length() + 1).strip());
    }

    /// Discards all further messages. An unread one would hide the pings and the end behind it.
    void ignoreMessages() {
        socket.read(bytes -> ignoreMessages());
    }

    WebSocket socket() {
        return socket;
    }

    @Override
    public byte[] body() {
        return body;
    }

    @Override
    public String method() {
        return "POST";
    }

    @Override
    public String path() {
        return handshake.path();
    }

    @Override
    public Map<String, List<String>> query() {
        return handshake.query();
    }

    @Override
    public Optional<String> header(String name) {
        return name.equalsIgnoreCase("Authorization")
                ? token(handshake).or(() -> handshake.header(name)) : handshake.header(name);
    }

    @Override
    public String peer() {
        return handshake.peer();
    }

    @Override
    public Executor loop() {
        return handshake.loop();
    }

    @Override
    public void respond(int status, Map<String, String> headers, byte[] content) {
        socket.send(withoutNewline(content), true);
        socket.close(true);
    }

    @Override
    public HttpBody stream(int status, Map<String, String> headers) {
        return new Lines();
    }

    @Override
    public void onClose(Runnable action) {
        socket.onClose(action);
    }

    private static byte[] withoutNewline(byte[] text) {
        boolean line = text.length > 0 && text[text.length - 1] == '\n';
        return line ? Arrays.copyOf(text, text.length - 1) : text;
    }

    /// A streamed response. A piece is either a line, or a part of the only message.
    private final class Lines implements HttpBody {

        private boolean midMessage;

        @Override
        public boolean ready() {
            return socket.ready();
        }

        @Override
        public void onReady(Runnable action) {
            socket.onReady(action);
        }

        @Override
        public void write(byte[] piece) {
            byte[] text = withoutNewline(piece);
            midMessage = text.length == piece.length;
            socket.send(text, !midMessage);
        }

        @Override
        public void end() {
            if (midMessage) {
                socket.send(new byte[0], true);
            }
            socket.close(true);
        }

        @Override
        public void breakOff() {
            socket.close(false);
        }
    }
}
