package kv.bench.calls;

import static kv.bench.calls.Checks.occurrences;
import static kv.bench.calls.Checks.require;
import static kv.bench.calls.Checks.requireCount;
import static kv.bench.calls.Load.large;
import static kv.bench.calls.Load.small;

import com.google.protobuf.ByteString;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/// The loads of the JSON gateway, its WebSockets, and the paths for monitoring. A response is
/// searched and not parsed, to leave the CPU to the server.
record HttpLoads(Inputs inputs) {

    /// Occurs once for each key of a response.
    private static final String KEY_FIELD = "\"mod_revision\"";
    private static final String WATCH = "/v3/watch";
    private static final String VERSION_FIELD = "\"etcdserver\":\"3.";

    /// The messages of a stream.
    private interface Messages {

        String take() throws IOException, InterruptedException;
    }

    Stream<Load> all() {
        return Stream.of(Load.cachedAndStored(inputs, HttpLoads::lists), otherReads(), paths(),
                writes().map(load -> load.in(Load.Stage.WRITING))).flatMap(loads -> loads);
    }

    private static Stream<Load> lists(KeySet small, KeySet large) {
        return Stream.of(
                small("json/get-200B", list(small, 1)),
                large("json/list-10000x200B", list(small, 10_000)),
                large("json/list-1000x4KB", list(large, 1_000)));
    }

    private Stream<Load> otherReads() {
        KeySet small = inputs.cachedSmall();
        return Stream.of(
                large("json/catch-up-10000x200B", client -> {
                    try (Stream<String> lines = client.http(HttpResponse.BodyHandlers.ofLines(),
                            "POST", WATCH, watch(small, client.pick(small, 10_000), 10_000, 1))) {
                        takeEvents(lines.iterator()::next, small, 10_000);
                    }
                }),
                small("json/status", client -> require(client.http("POST",
                        "/v3/maintenance/status", "{}").contains("\"leader\""), "the leader")),
                small("websocket/lease-renew", client -> require(
                        client.kept(() -> client.openSocket("/v3/lease/keepalive"))
                                .send("{\"ID\":" + ServiceLoads.lease(client) + "}").take()
                                .contains("\"" + Filler.LEASE_TTL_S + "\""), "the lease")),
                small("websocket/watch-new-socket", client -> openWatch(client, small).close()),
                large("websocket/catch-up-10000x200B", socketCatchUp(small, 10_000)),
                large("websocket/catch-up-1000x4KB", socketCatchUp(inputs.cachedLarge(), 1_000)));
    }

    private Stream<Load> writes() {
        KeySet small = inputs.written(200);
        return Stream.of(
                small("json/put-200B", put(small)),
                large("json/put-100KB", put(inputs.written(100_000))),
                large("json/txn-128-puts", client -> requireCount(128, occurrences(client.http(
                        "POST", "/v3/kv/txn", IntStream.range(0, 128)
                                .mapToObj(key -> "{\"request_put\":" + putBody(small, key) + "}")
                                .collect(Collectors.joining(",", "{\"success\":[", "]}"))),
                        "\"response_put\""), "puts")),
                small("websocket/put-watched", client -> {
                    TextSocket socket = client.kept(() -> openWatch(client, small));
                    client.call(Methods.PUT, small.put(client.number()));
                    takeEvents(socket::take, small, 1);
                }));
    }

    private static Stream<Load> paths() {
        String metric = "\netcd_server_has_leader 1";
        return Stream.of(
                large("http/metrics", page("/metrics", metric)),
                large("http/metrics-gzip", client -> require(text(client.http(
                        HttpResponse.BodyHandlers.ofByteArray(), "GET", "/metrics", "",
                        "Accept-Encoding", "gzip")).contains(metric), "a metric")),
                small("http/health", page("/health", "\"true\"")),
                small("http/readyz", page("/readyz", "ok")),
                small("http/livez", page("/livez", "ok")),
                small("http/version", page("/version", VERSION_FIELD)),
                small("http/new-connection", HttpLoads::versionOnNewConnection));
    }

    private static Load.Call page(String path, String expected) {
        return client -> require(client.http("GET", path, "").contains(expected), expected);
    }

    private static String text(byte[] gzip) throws IOException {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    private static void versionOnNewConnection(Client client) throws IOException {
        URI url = client.url("/version");
        try (var socket = new Socket(url.getHost(), url.getPort())) {
            socket.setSoTimeout((int) Client.TIMEOUT.toMillis());
            socket.getOutputStream().write(("GET /version HTTP/1.1\r\nHost: " + url.getAuthority()
                    + "\r\nConnection: close\r\n\r\n").getBytes(StandardCharsets.ISO_8859_1));
            require(new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1)
                    .contains(VERSION_FIELD), "the version");
        }
    }

    private static Load.Call list(KeySet keys, int count) {
        return client -> {
            int first = client.pick(keys, count);
            String body =
                    client.http("POST", "/v3/kv/range", "{" + range(keys, first, count) + "}");
            requireCount(count, occurrences(body, KEY_FIELD), "keys");
            require(body.lastIndexOf(base64(keys.value(first + count - 1))) >= 0, "a value");
        };
    }

    private static Load.Call put(KeySet keys) {
        return client -> require(client.http("POST", "/v3/kv/put",
                putBody(keys, client.pick(keys, 1))).contains("\"revision\""), "a revision");
    }

    private static TextSocket openWatch(Client client, KeySet keys) throws InterruptedException {
        TextSocket socket = client.openSocket(WATCH).send(watch(keys, client.number(), 1, 0));
        require(socket.take().contains("\"created\""), "the new watch");
        return socket;
    }

    private static Load.Call socketCatchUp(KeySet keys, int count) {
        return client -> {
            try (TextSocket socket = client.openSocket(WATCH)) {
                takeEvents(socket.send(watch(keys, client.pick(keys, count), count, 1))::take,
                        keys, count);
            }
        };
    }

    private static void takeEvents(Messages messages, KeySet keys, int count)
            throws IOException, InterruptedException {
        long events = 0;
        long bytes = 0;
        while (events < count) {
            String message = messages.take();
            require(message.contains("\"result\"") && !message.contains("\"canceled\""), "events");
            events += occurrences(message, KEY_FIELD);
            bytes += message.length();
        }
        requireCount(count, events, "events");
        require(bytes > (long) count * keys.minBytes(), "the values");
    }

    private static String watch(KeySet keys, int first, int count, long startRevision) {
        return "{\"create_request\":{" + range(keys, first, count) + ",\"start_revision\":"
                + startRevision + "}}";
    }

    private static String range(KeySet keys, int first, int count) {
        return "\"key\":" + base64(keys.key(first))
                + (count == 1 ? "" : ",\"range_end\":" + base64(keys.key(first + count)));
    }

    private static String putBody(KeySet keys, int key) {
        return "{" + range(keys, key, 1) + ",\"value\":" + base64(keys.value(key)) + "}";
    }

    private static String base64(ByteString bytes) {
        return '"' + Base64.getEncoder().encodeToString(bytes.toByteArray()) + '"';
    }
}
