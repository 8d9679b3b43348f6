package kv.plugin.protocol.http2.web;

import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import kv.api.spi.http.OpenBody;
import kv.transport.http.HttpSite;

/// The exchange that is passed to an HTTP handler. The handler may respond from any thread; each
/// step runs on the connection's event loop, in order.
final class WebExchange implements HttpSite.Carried {

    /// Header fields that a handler may set for HTTP/1.1, but that HTTP/2 does not permit (RFC 9113
    /// §8.2.2). They are omitted.
    private static final Set<String> OF_CONNECTIONS =
            Set.of("connection", "keep-alive", "transfer-encoding", "upgrade");

    private final WebStream stream;
    private final HttpRequest head;
    private volatile Asked asked;
    private final HttpSite site;
    private final AtomicBoolean answered = new AtomicBoolean();
    private volatile boolean streaming;

    WebExchange(WebStream stream, HttpRequest head, Asked asked, HttpSite site) {
        this.stream = stream;
        this.head = head;
        this.asked = asked;
        this.site = site;
    }

    /// Path, query and body of the request.
    ///
    /// @param path the decoded path
    /// @param query the decoded query parameters
    /// @param body the complete body; may be empty
    record Asked(String path, Map<String, List<String>> query, byte[] body) {
    }

    @Override
    public String method() {
        return head.method().name();
    }

    @Override
    public String path() {
        return asked.path();
    }

    @Override
    public Map<String, List<String>> query() {
        return asked.query();
    }

    @Override
    public Optional<String> header(String name) {
        return Optional.ofNullable(head.headers().get(name));
    }

    @Override
    public byte[] body() {
        return asked.body();
    }

    @Override
    public Optional<String> commonName() {
        return stream.connection().commonName();
    }

    @Override
    public String peer() {
        return stream.connection().peer();
    }

    @Override
    public Executor loop() {
        return stream.connection().loop();
    }

    private void onLoop(Runnable step) {
        if (stream.connection().loop().inEventLoop()) {
            step.run();
        } else {
            loop().execute(step);
        }
    }

    @Override
    public void respond(int status, Map<String, String> headers, byte[] body) {
        claimAnswer();
        onLoop(() -> send(status, headers, body));
    }

    private void claimAnswer() {
        if (!answered.compareAndSet(false, true)) {
            throw new IllegalStateException("second response: " + method() + " " + path());
        }
    }

    private void send(int status, Map<String, String> headers, byte[] body) {
        Map<String, String> fields = fields(headers);
        if (status != HttpResponseStatus.NO_CONTENT.code()) {
            fields.put("content-length", Integer.toString(body.length));
        }
        stream.respond(status, fields, withoutBody() ? new byte[0] : body);
    }

    private boolean withoutBody() {
        return head.method().equals(HttpMethod.HEAD);
    }

    private Map<String, String> fields(Map<String, String> headers) {
        Map<String, String> fields = new LinkedHashMap<>();
        site.accessHeaders(head).forEach((name, value) -> put(fields, name, value));
        headers.forEach((name, value) -> put(fields, name, value));
        fields.put("date", DateFormatter.format(new Date()));
        return fields;
    }

    private static void put(Map<String, String> fields, String name, String value) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (!OF_CONNECTIONS.contains(lower)) {
            fields.put(lower, value);
        }
    }

    @Override
    public HttpBody stream(int status, Map<String, String> headers) {
        claimAnswer();
        streaming = true;
        onLoop(() -> stream.beginBody(status, fields(headers)));
        // The body's memory is released, but the handler may still read it in this task.
        loop().execute(() -> asked = new Asked(path(), query(), new byte[0]));
        return new Body();
    }

    @Override
    public HttpBody stream(int status, Map<String, String> headers, long lengthBytes) {
        Map<String, String> sized = new LinkedHashMap<>(headers);
        sized.put("content-length", Long.toString(lengthBytes));
        return stream(status, sized);
    }

    @Override
    public Optional<OpenBody> openBody() {
        return stream.openBody();
    }

    @Override
    public void mayIdle() {
        stream.allowIdling();
    }

    @Override
    public void onClose(Runnable action) {
        onLoop(() -> stream.onGone(action));
    }

    @Override
    public void failed() {
        if (answered.compareAndSet(false, true)) {
            send(500, Map.of("content-type", "text/plain; charset=utf-8"),
                    "Internal Server Error\n".getBytes(StandardCharsets.US_ASCII));
        } else if (streaming) {
            stream.breakOff();
        }
    }

    /// The body of a streamed response. Every step is queued on the event loop, so that the order
    /// is kept even if the handler changes threads.
    private final class Body implements HttpBody {

        @Override
        public boolean ready() {
            return stream.readiness().ready();
        }

        @Override
        public void onReady(Runnable action) {
            stream.readiness().onReady(action);
        }

        @Override
        public void write(byte[] piece) {
            stream.readiness().add(piece.length);
            loop().execute(() -> {
                stream.readiness().remove(piece.length);
                if (!withoutBody()) {
                    stream.write(piece);
                }
            });
        }

        @Override
        public void end() {
            loop().execute(stream::endBody);
        }

        @Override
        public void breakOff() {
            loop().execute(stream::breakOff);
        }
    }
}
