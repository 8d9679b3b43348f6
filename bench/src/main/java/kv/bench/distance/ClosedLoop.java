package kv.bench.distance;

import com.google.protobuf.MessageLite;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import kv.bench.pods.ApiServerConnections;
import kv.bench.pods.GrpcMethods;

/// Clients that share one connection, and each send a request when the last one is answered.
///
/// @param time the length of a measurement, which follows a warm-up of the same length
record ClosedLoop(ApiServerConnections connections, Duration time) {

    /// Returns the median time of a request in milliseconds.
    ///
    /// @param method such as `KV/Put`
    /// @param requests makes a request from its number
    /// @throws java.util.concurrent.CompletionException if a request fails
    double medianMs(int clientCount, String method, IntFunction<MessageLite> requests) {
        var run = new Run(connections.pick(0), GrpcMethods.unparsed(method), requests,
                System.nanoTime() + time.toNanos(), time.toNanos());
        Stream.generate(() -> run.repeat(new CompletableFuture<>())).limit(clientCount).toList()
                .forEach(CompletableFuture::join);
        return run.timesNs.stream().sorted().toList().get(run.timesNs.size() / 2) / 1e6;
    }

    private static final class Run {

        private static final Duration DEADLINE = Duration.ofSeconds(30);

        private final ManagedChannel channel;
        private final MethodDescriptor<MessageLite, Integer> method;
        private final IntFunction<MessageLite> requests;
        private final long warmNs;
        private final long lengthNs;
        private final AtomicInteger number = new AtomicInteger();
        private final Queue<Long> timesNs = new ConcurrentLinkedQueue<>();

        Run(ManagedChannel channel, MethodDescriptor<MessageLite, Integer> method,
                IntFunction<MessageLite> requests, long warmNs, long lengthNs) {
            this.channel = channel;
            this.method = method;
            this.requests = requests;
            this.warmNs = warmNs;
            this.lengthNs = lengthNs;
        }

        CompletableFuture<Void> repeat(CompletableFuture<Void> done) {
            long startNs = System.nanoTime();
            ApiServerConnections.call(channel, method, requests.apply(number.getAndIncrement()),
                    DEADLINE).whenComplete((size, failure) -> {
                        if (failure == null) {
                            onAnswer(startNs, done);
                        } else {
                            done.completeExceptionally(failure);
                        }
                    });
            return done;
        }

        private void onAnswer(long startNs, CompletableFuture<Void> done) {
            long nowNs = System.nanoTime();
            if (nowNs - warmNs >= 0) {
                timesNs.add(nowNs - startNs);
            }
            if (nowNs - warmNs < lengthNs) {
                repeat(done);
            } else {
                done.complete(null);
            }
        }
    }
}
