package kv.tck.http;

import java.io.ByteArrayOutputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import kv.api.spi.http.HttpExchange;

/// An HTTP request without a connection, whose response a test can wait for. The handler may
/// respond from any thread.
public class TestExchange implements HttpExchange {

    private static final long TIMEOUT_SECONDS = 60;

    private final String method;
    private final String path;
    private final Map<String, List<String>> query = new LinkedHashMap<>();
    private final Map<String, String> requestHeaders = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final byte[] body;
    private final ByteArrayOutputStream responseBody = new ByteArrayOutputStream();
    private final CompletableFuture<Void> headersSent = new CompletableFuture<>();
    private final CompletableFuture<Void> responseEnded = new CompletableFuture<>();
    private volatile int status;
    private volatile Map<String, String> headers = Map.of();

    /// @param target the path and the query, encoded as in a URL
    public TestExchange(String method, String target, String body) {
        this(method, target, body.getBytes(StandardCharsets.UTF_8));
    }

    /// A request whose body need not be text.
    public TestExchange(String method, String target, byte[] body) {
        this.method = method;
        this.body = body;
        String[] parts = target.split("\\?", 2);
        path = decode(parts[0].replace("+", "%2B"));
        if (parts.length > 1) {
            for (String pair : parts[1].split("&")) {
                String[] named = pair.split("=", 2);
                query.computeIfAbsent(decode(named[0]), absent -> new ArrayList<>())
                        .add(named.length > 1 ? decode(named[1]) : "");
            }
        }
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    /// A GET request without a body.
    public static TestExchange get(String target) {
        return new TestExchange("GET", target, "");
    }

    /// Adds a header to the request, unless its value is empty.
    public TestExchange withHeader(String header, String value) {
        if (!value.isEmpty()) {
            requestHeaders.put(header, value);
        }
        return this;
    }

    private static void await(CompletableFuture<Void> event) {
        event.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    /// Waits for the response's headers.
    public TestExchange awaitHeaders() {
        await(headersSent);
        return this;
    }

    /// Waits for the end of the response.
    public TestExchange awaitEnd() {
        await(responseEnded);
        return this;
    }

    /// The HTTP status of the response; 0 until the headers have been sent.
    public int status() {
        return status;
    }

    /// The headers of the response.
    public Map<String, String> responseHeaders() {
        return headers;
    }

    /// The part of the response body that was sent so far.
    public byte[] bytes() {
        return responseBody.toByteArray();
    }

    /// The [#bytes()] as text.
    public String text() {
        return responseBody.toString(StandardCharsets.UTF_8);
    }

    @Override
    public String method() {
        return method;
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public Map<String, List<String>> query() {
        return query;
    }

    @Override
    public Optional<String> header(String name) {
        return Optional.ofNullable(requestHeaders.get(name));
    }

    @Override
    public byte[] body() {
        return body;
    }

    @Override
    public String peer() {
        return "127.0.0.1:1";
    }

    @Override
    public Executor loop() {
        return Runnable::run;
    }

    @Override
    public void respond(int newStatus, Map<String, String> newHeaders, byte[] content) {
        HttpBody whole = stream(newStatus, newHeaders);
        if (!method.equals("HEAD")) {
            whole.write(content);
        }
        whole.end();
    }

    @Override
    public HttpBody stream(int newStatus, Map<String, String> newHeaders) {
        status = newStatus;
        headers = newHeaders;
        headersSent.complete(null);
        return new HttpBody() {
            @Override
            public void write(byte[] piece) {
                responseBody.writeBytes(piece);
            }

            @Override
            public void end() {
                responseEnded.complete(null);
            }
        };
    }

    @Override
    public void onClose(Runnable action) {
        // ignored: the client never disconnects
    }
}
