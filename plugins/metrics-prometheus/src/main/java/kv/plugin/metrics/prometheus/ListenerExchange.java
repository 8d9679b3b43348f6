package kv.plugin.metrics.prometheus;

import com.sun.net.httpserver.Headers;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import kv.api.spi.http.HttpExchange;

/// Adapts a request of the JDK's HTTP server to [HttpExchange]. Each request has its own thread,
/// which acts as the exchange's event loop. Handlers may respond from any thread, but only that
/// one writes to the client, so a slow client never blocks another thread of the server.
final class ListenerExchange implements HttpExchange, Executor {

    /// Maximum size of a request body. No handler on this port needs a larger one.
    private static final int MAX_BODY_BYTES = 64 * 1024;
    /// The JDK keeps a buffer of twice the largest write for as long as the connection is open.
    private static final int WRITE_BYTES = 8 * 1024;

    private final com.sun.net.httpserver.HttpExchange jdk;
    private byte[] body;
    private final BlockingQueue<Runnable> steps = new LinkedBlockingQueue<>();
    private final AtomicBoolean answered = new AtomicBoolean();
    private final List<Runnable> onClose = new ArrayList<>();
    private boolean done;
    private boolean gone;

    ListenerExchange(com.sun.net.httpserver.HttpExchange jdk) {
        this.jdk = jdk;
    }

    /// Reads the body; returns the refusal if that is too large, cut or malformed.
    Optional<MalformedRequest> readBody() {
        try {
            body = jdk.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
        } catch (IOException e) {
            return Optional.of(MalformedRequest.BAD);
        }
        return body.length <= MAX_BODY_BYTES ? Optional.empty()
                : Optional.of(new MalformedRequest(413, "Request Entity Too Large"));
    }

    /// Runs the steps of the response until it is complete or the client has disconnected.
    void runUntilAnswered() {
        try {
            while (!done && !gone) {
                steps.take().run();
            }
        } catch (InterruptedException e) {
            // The listener is being closed, so this thread ends.
        } finally {
            jdk.close();
        }
    }

    @Override
    public void execute(Runnable step) {
        steps.add(step);
    }

    @Override
    public String method() {
        return jdk.getRequestMethod();
    }

    @Override
    public String path() {
        return jdk.getRequestURI().getPath();
    }

    @Override
    public Map<String, List<String>> query() {
        Map<String, List<String>> query = new LinkedHashMap<>();
        String raw = jdk.getRequestURI().getRawQuery();
        if (raw == null || raw.isEmpty()) {
            return query;
        }
        for (String pair : raw.split("&")) {
            int equals = pair.indexOf('=');
            String name = equals < 0 ? pair : pair.substring(0, equals);
            String value = equals < 0 ? "" : pair.substring(equals + 1);
            query.computeIfAbsent(decoded(name), key -> new ArrayList<>()).add(decoded(value));
        }
        return query;
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    @Override
    public Optional<String> header(String name) {
        return Optional.ofNullable(jdk.getRequestHeaders().getFirst(name));
    }

    @Override
    public byte[] body() {
        return body;
    }

    @Override
    public String peer() {
        InetSocketAddress peer = jdk.getRemoteAddress();
        String host = peer.getAddress().getHostAddress();
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + peer.getPort();
    }

    @Override
    public Executor loop() {
        return this;
    }

    @Override
    public void respond(int status, Map<String, String> headers, byte[] answer) {
        claimAnswer();
        step(() -> {
            head(headers);
            if (method().equals("HEAD")) {
                jdk.getResponseHeaders().set("Content-Length", String.valueOf(answer.length));
                jdk.sendResponseHeaders(status, -1);
            } else {
                // In the JDK's API, length 0 means unknown length, and -1 means no body.
                jdk.sendResponseHeaders(status, answer.length == 0 ? -1 : answer.length);
                for (int at = 0; at < answer.length; at += WRITE_BYTES) {
                    jdk.getResponseBody()
                            .write(answer, at, Math.min(WRITE_BYTES, answer.length - at));
                }
                // Closing reads the rest of the request first, and sends nothing if that fails.
                jdk.getResponseBody().flush();
            }
            done = true;
        });
    }

    /// Responds with an error in plain text. If the handler has already responded, closes the
    /// connection instead.
    void refuse(int status, String text) {
        if (answered.get()) {
            execute(() -> gone = true);
            return;
        }
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Content-Type", "text/plain; charset=utf-8");
        headers.put("X-Content-Type-Options", "nosniff");
        respond(status, headers, text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public HttpBody stream(int status, Map<String, String> headers) {
        claimAnswer();
        step(() -> {
            head(headers);
            jdk.sendResponseHeaders(status, method().equals("HEAD") ? -1 : 0);
        });
        return new HttpBody() {
            @Override
            public void write(byte[] piece) {
                step(() -> {
                    OutputStream out = jdk.getResponseBody();
                    out.write(piece);
                    out.flush();
                });
            }

            @Override
            public void end() {
                step(() -> done = true);
            }
        };
    }

    @Override
    public void onClose(Runnable action) {
        execute(() -> {
            if (gone) {
                action.run();
            } else {
                onClose.add(action);
            }
        });
    }

    private void claimAnswer() {
        if (!answered.compareAndSet(false, true)) {
            throw new IllegalStateException("second response: " + method() + " " + path());
        }
    }

    private void head(Map<String, String> headers) {
        Headers out = jdk.getResponseHeaders();
        headers.forEach(out::set);
    }

    /// A part of the response that is written to the client.
    private interface Step {

        void run() throws IOException;
    }

    private void step(Step step) {
        execute(() -> {
            try {
                step.run();
            } catch (IOException e) {
                gone = true;
                onClose.forEach(Runnable::run);
            }
        });
    }
}
