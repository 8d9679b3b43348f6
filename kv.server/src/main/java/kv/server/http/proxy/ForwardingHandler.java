package kv.server.http.proxy;

import com.google.gson.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.member.loop.Clock;
import kv.transport.http.ForwardableExchange;
import kv.transport.http.PlainText;

/// Forwards requests to the first member that responds, with the texts of etcd's proxy if none
/// does. Any thread; does not block.
final class ForwardingHandler implements HttpHandler {

    private static final String FORWARDED_FOR = "X-Forwarded-For";
    private static final int BAD_REQUEST = 400;
    private static final int BAD_GATEWAY = 502;
    private static final int UNAVAILABLE = 503;
    private static final double NS_PER_SECOND = 1e9;

    private final Endpoints endpoints;
    private final HttpClient client;
    private final Clock clock;
    private final ProxyCounts counts;
    private final long responseMs;

    /// @param responseMs timeout for the beginning of a response; 0 for none
    ForwardingHandler(Endpoints endpoints, HttpClient client, Clock clock, ProxyCounts counts,
            long responseMs) {
        this.endpoints = endpoints;
        this.client = client;
        this.clock = clock;
        this.counts = counts;
        this.responseMs = responseMs;
    }

    @Override
    public Set<String> prefixes() {
        return Set.of("/");
    }

    @Override
    public void handle(HttpExchange exchange) {
        counts.received(exchange.method());
        List<URI> available = endpoints.available();
        if (available.isEmpty()) {
            counts.dropped(exchange.method(), "zero_endpoints");
            refuse(exchange, UNAVAILABLE, "zero endpoints currently available");
            return;
        }
        new Forwarding((ForwardableExchange) exchange, available).next(0);
    }

    private static void refuse(HttpExchange exchange, int status, String reason) {
        var error = new JsonObject();
        error.addProperty("message", "httpproxy: " + reason);
        exchange.respond(status, Map.of("Content-Type", "application/json"),
                error.toString().getBytes(StandardCharsets.UTF_8));
    }

    /// Removes the port and the brackets around an IPv6 address.
    static String address(String peer) {
        return peer.replaceFirst(":[0-9]+$", "").replaceFirst("^\\[(.*)]$", "$1");
    }

    /// One client request, which is sent to one member after the other until a member responds.
    private final class Forwarding {

        private final ForwardableExchange exchange;
        private final List<URI> urls;
        private final long startNs = clock.nowNs();
        private final AtomicBoolean abandoned = new AtomicBoolean();
        private volatile boolean responding;

        Forwarding(ForwardableExchange exchange, List<URI> urls) {
            this.exchange = exchange;
            this.urls = urls;
        }

        void next(int index) {
            if (index == urls.size()) {
                counts.dropped(exchange.method(), "failed_getting_response");
                refuse(exchange, BAD_GATEWAY,
                        "unable to get response from " + index + " endpoint(s)");
                return;
            }
            URI url = urls.get(index);
            HttpRequest request;
            try {
                request = request(url);
            } catch (IllegalArgumentException e) {
                PlainText.error(exchange, BAD_REQUEST, "400 Bad Request");
                return;
            }
            CompletableFuture<HttpResponse<Void>> response = client.sendAsync(request, head -> {
                responding = true;
                counts.handled(exchange.method(), head.statusCode(),
                        (clock.nowNs() - startNs) / NS_PER_SECOND);
                return ResponseCopy.to(exchange, head);
            });
            exchange.onClose(() -> {
                abandoned.set(true);
                response.cancel(true);
            });
            response.whenComplete((_, failure) -> {
                if (failure == null || abandoned.get()) {
                    return;
                }
                if (responding) {
                    exchange.abort();
                    return;
                }
                counts.dropped(exchange.method(), "failed_sending_request");
                endpoints.failed(url, failure);
                next(index + 1);
            });
        }

        private HttpRequest request(URI url) {
            HttpRequest.Builder request = HttpRequest.newBuilder(
                            URI.create(url.getScheme() + "://" + url.getRawAuthority()
                                    + exchange.target()))
                    .method(exchange.method(),
                            HttpRequest.BodyPublishers.ofByteArray(exchange.body()));
            exchange.headers().forEach((name, values) -> {
                if (!ResponseCopy.OF_CONNECTION.contains(name.toLowerCase(Locale.ROOT))) {
                    values.forEach(value -> request.header(name, value));
                }
            });
            String address = address(exchange.peer());
            request.setHeader(FORWARDED_FOR, exchange.header(FORWARDED_FOR)
                    .map(before -> before + ", " + address).orElse(address));
            if (responseMs > 0) {
                request.timeout(Duration.ofMillis(responseMs));
            }
            return request.build();
        }
    }
}
