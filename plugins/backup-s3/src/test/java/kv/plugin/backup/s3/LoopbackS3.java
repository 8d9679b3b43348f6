package kv.plugin.backup.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import software.amazon.awssdk.utils.Md5Utils;

/// A fake S3 server on loopback, with the calls that the plugin makes, for the bucket `b`. A page
/// of a list has three keys.
final class LoopbackS3 implements AutoCloseable {

    final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    final Map<String, ByteArrayOutputStream> uploads = new ConcurrentHashMap<>();

    /// How many of the next responses with an object end in the middle.
    final AtomicInteger responsesToBreak = new AtomicInteger();

    /// The number of requests for ranges of objects.
    final AtomicInteger rangeCount = new AtomicInteger();

    /// Whether a truncated list omits its continuation token, and whether the server ignores
    /// `start-after`.
    volatile boolean omitsTokens;
    volatile boolean repeatsPages;

    /// If not 0, every request gets this status and a page of HTML, as from a proxy.
    volatile int proxyStatus;

    private final HttpServer server;

    LoopbackS3() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                serve(exchange, exchange.getRequestBody().readAllBytes());
            }
        });
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange, byte[] body) throws IOException {
        String[] path = (exchange.getRequestURI().getPath() + "/").split("/", 3);
        String key = path[2].replaceAll("/$", "");
        Map<String, String> query = query(exchange);
        String method = exchange.getRequestMethod();
        if (proxyStatus != 0) {
            respond(exchange, proxyStatus, "<html><hr></html>");
        } else if (!path[1].equals("b")) {
            refuse(exchange, 404, "NoSuchBucket");
        } else if (method.equals("PUT") && !Md5Utils.md5AsBase64(body)
                .equals(exchange.getRequestHeaders().getFirst("Content-MD5"))) {
            refuse(exchange, 400, "BadDigest");
        } else if (method.equals("GET") && !key.isEmpty()) {
            get(exchange, objects.get(key));
        } else {
            exchange.getResponseHeaders().set("ETag", Md5Utils.md5AsBase64(body));
            respond(exchange, 200, key.isEmpty() ? list(query) : change(method, key, query, body));
        }
    }

    private String change(String method, String key, Map<String, String> query, byte[] body) {
        switch (method + (query.containsKey("uploadId") ? " upload" : "")) {
            case "PUT" -> objects.put(key, body);
            case "DELETE" -> objects.remove(key);
            case "POST" -> uploads.put(key, new ByteArrayOutputStream());
            case "PUT upload" -> uploads.get(key).writeBytes(body);
            case "POST upload" -> objects.put(key, uploads.remove(key).toByteArray());
            default -> uploads.remove(key);
        }
        return method.equals("POST") ? "<Result><UploadId>1</UploadId></Result>" : "";
    }

    private String list(Map<String, String> query) {
        String after =
                query.getOrDefault("continuation-token", query.getOrDefault("start-after", ""));
        List<String> all = objects.tailMap(repeatsPages ? "" : after, false).keySet().stream()
                .filter(key -> key.startsWith(query.get("prefix"))).toList();
        List<String> page =
                all.stream().limit(Math.min(3, Long.parseLong(query.get("max-keys")))).toList();
        String end = page.equals(all) ? "" : omitsTokens ? "<IsTruncated>true</IsTruncated>"
                : "<NextContinuationToken>" + page.getLast() + "</NextContinuationToken>";
        return page.stream().map(key -> "<Contents><Key>%s</Key><Size>%d</Size></Contents>"
                .formatted(key, objects.get(key).length))
                .collect(Collectors.joining("", "<R>", end + "</R>"));
    }

    private void get(HttpExchange exchange, byte[] object) throws IOException {
        String tag = String.valueOf(Objects.hashCode(object));
        String wanted = exchange.getRequestHeaders().getFirst("If-Match");
        if (object == null) {
            refuse(exchange, 404, "NoSuchKey");
        } else if (wanted != null && !wanted.equals(tag)) {
            refuse(exchange, 412, "PreconditionFailed");
        } else if (object.length == 0) {
            refuse(exchange, 416, "InvalidRange");
        } else {
            String[] range = exchange.getRequestHeaders().getFirst("Range").split("[=-]");
            rangeCount.incrementAndGet();
            int from = Integer.parseInt(range[1]);
            int end = Math.min(object.length, Integer.parseInt(range[2]) + 1);
            exchange.getResponseHeaders().set("ETag", tag);
            exchange.getResponseHeaders().set("Content-Range",
                    "bytes " + from + "-" + (end - 1) + "/" + object.length);
            exchange.sendResponseHeaders(206, end - from);
            exchange.getResponseBody().write(Arrays.copyOfRange(object, from,
                    responsesToBreak.getAndDecrement() > 0 ? (from + end) / 2 : end));
        }
    }

    private static Map<String, String> query(HttpExchange exchange) {
        Map<String, String> query = new HashMap<>();
        for (String pair : String.valueOf(exchange.getRequestURI().getRawQuery()).split("&")) {
            String[] parts = (pair + "=").split("=", 3);
            query.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
        }
        return query;
    }

    private static void refuse(HttpExchange exchange, int status, String code) throws IOException {
        respond(exchange, status, "<Error><Code>" + code + "</Code><Message>no</Message></Error>");
    }

    private static void respond(HttpExchange exchange, int status, String xml) throws IOException {
        exchange.sendResponseHeaders(status, xml.isEmpty() ? -1 : xml.length());
        if (!xml.isEmpty()) {
            exchange.getResponseBody().write(xml.getBytes(UTF_8));
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
