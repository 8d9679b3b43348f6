package kv.server.http.proxy;

import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpExchange.HttpBody;

/// Passes the pieces of a member's response on to the client, as fast as the client reads them.
/// Used by one thread of the HTTP client at a time.
final class ResponseCopy implements BodySubscriber<Void> {

    /// Headers that concern only one connection, or that the server sets itself.
    static final Set<String> OF_CONNECTION = Set.of("connection", "keep-alive",
            "proxy-authenticate", "proxy-authorization", "te", "trailers", "transfer-encoding",
            "upgrade", "content-length", "host", "expect");

    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final HttpBody body;
    private Flow.Subscription subscription;

    private ResponseCopy(HttpBody body) {
        this.body = body;
    }

    /// Begins the response to the client. A response of known length is passed on as a whole,
    /// others piece by piece, because watches may take hours. So is the response to HEAD, whose
    /// length is not that of its body.
    static BodySubscriber<Void> to(HttpExchange exchange, HttpResponse.ResponseInfo response) {
        Map<String, String> headers = headers(response.headers());
        if (exchange.method().equals("HEAD")
                || response.headers().firstValue("Content-Length").isEmpty()) {
            return new ResponseCopy(exchange.stream(response.statusCode(), headers));
        }
        return BodySubscribers.mapping(BodySubscribers.ofByteArray(), whole -> {
            exchange.respond(response.statusCode(), headers, whole);
            return null;
        });
    }

    private static Map<String, String> headers(HttpHeaders all) {
        Map<String, String> headers = new LinkedHashMap<>();
        all.map().forEach((name, values) -> {
            if (!OF_CONNECTION.contains(name.toLowerCase(Locale.ROOT))) {
                headers.put(name, String.join(", ", values));
            }
        });
        return headers;
    }

    @Override
    public CompletionStage<Void> getBody() {
        return end;
    }

    @Override
    public void onSubscribe(Flow.Subscription pieces) {
        subscription = pieces;
        body.onReady(() -> pieces.request(1));
        pieces.request(1);
    }

    @Override
    public void onNext(List<ByteBuffer> pieces) {
        for (ByteBuffer piece : pieces) {
            byte[] bytes = new byte[piece.remaining()];
            piece.get(bytes);
            body.write(bytes);
        }
        if (body.ready()) {
            subscription.request(1);
        }
    }

    @Override
    public void onError(Throwable failure) {
        end.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
        body.end();
        end.complete(null);
    }
}
