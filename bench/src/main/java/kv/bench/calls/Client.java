package kv.bench.calls;

import com.google.protobuf.MessageLite;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// One client of a load, which waits for each response. Used by one thread at a time.
final class Client implements Closeable {

    static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final int PRIME_STEP = 7919;

    private final Connections connections;
    private final int number;
    private final AtomicLong picks;
    private Closeable kept;

    /// Opens a stream.
    interface Opener<S> {

        S open() throws IOException, InterruptedException;
    }

    /// A client that is no part of a load.
    Client(Connections connections) {
        this(connections, 0, new AtomicLong());
    }

    /// @param picks counts the picks of all clients of the load
    Client(Connections connections, int number, AtomicLong picks) {
        this.connections = connections;
        this.number = number;
        this.picks = picks;
    }

    static <M> M await(BlockingQueue<M> messages) throws InterruptedException {
        M message = messages.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        if (message == null) {
            throw new IllegalStateException("no response within " + TIMEOUT.toSeconds() + " s");
        }
        return message;
    }

    /// Differs between the clients of a load.
    int number() {
        return number;
    }

    /// The first of `length` consecutive keys. A load gets all other keys before it gets the same
    /// again, so a cache that is smaller than the keys does not help.
    int pick(KeySet keys, int length) {
        return Math.floorMod(picks.getAndIncrement() * PRIME_STEP, keys.count() / length) * length;
    }

    /// The one stream that this client keeps for all calls of its load.
    @SuppressWarnings("unchecked")
    <S extends Closeable> S kept(Opener<S> opener) throws IOException, InterruptedException {
        if (kept == null) {
            kept = opener.open();
        }
        return (S) kept;
    }

    <R> GrpcStream<R> open(MethodDescriptor<MessageLite, R> method) {
        var metadata = new Metadata();
        metadata.merge(connections.login());
        return new GrpcStream<>(connections.grpc().pick(number), method, metadata);
    }

    <R> R call(MethodDescriptor<MessageLite, R> method, MessageLite.Builder request)
            throws InterruptedException {
        GrpcStream<R> stream = open(method).sendLast(request);
        R response = stream.take();
        Checks.require(stream.next().isEmpty(), "its end");
        return response;
    }

    URI url(String path) {
        return URI.create(connections.endpoint() + path);
    }

    TextSocket openSocket(String path) {
        return new TextSocket(connections.http(),
                URI.create(connections.endpoint().replace("http:", "ws:") + path));
    }

    /// Returns the body of a successful response.
    ///
    /// @param headers names and values in turn
    String http(String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        return http(HttpResponse.BodyHandlers.ofString(StandardCharsets.ISO_8859_1),
                method, path, body, headers);
    }

    <B> B http(HttpResponse.BodyHandler<B> reader, String method, String path, String body,
            String... headers) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(url(path)).timeout(TIMEOUT)
                .method(method, body.isEmpty() ? HttpRequest.BodyPublishers.noBody()
                        : HttpRequest.BodyPublishers.ofString(body));
        HttpResponse<B> response = connections.http().send(
                (headers.length == 0 ? request : request.headers(headers)).build(), reader);
        if (response.statusCode() / 100 != 2) {
            throw new IOException(
                    path + " has the status " + response.statusCode() + ": " + response.body());
        }
        return response.body();
    }

    @Override
    public void close() throws IOException {
        if (kept != null) {
            kept.close();
        }
    }
}
