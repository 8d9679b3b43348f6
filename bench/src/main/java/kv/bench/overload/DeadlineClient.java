package kv.bench.overload;

import com.google.protobuf.MessageLite;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kv.bench.pods.ApiServerConnections;

/// Sends the requests of one load over shared connections, on their thread. Thread-safe.
final class DeadlineClient {

    /// A closed loop cannot overload a server, so its clients wait for a cold or slow one.
    private static final Duration CLOSED_LOOP_DEADLINE = Duration.ofSeconds(20);

    private final ApiServerConnections connections;
    private final CostlyLoad load;
    private final MethodDescriptor<MessageLite, Integer> method;
    private final Duration deadline;
    private final AtomicInteger requests = new AtomicInteger();

    DeadlineClient(ApiServerConnections connections, CostlyLoad load, Duration deadline) {
        this.connections = connections;
        this.load = load;
        this.method = load.method();
        this.deadline = deadline;
    }

    /// Sends one request. Consecutive calls go to one member after the other.
    void send(Attempts attempts) {
        send(attempts, requests.getAndIncrement(), deadline);
    }

    private CompletableFuture<Outcome> send(Attempts attempts, int number, Duration timeout) {
        return attempts.add(System.nanoTime(), ApiServerConnections.call(
                connections.pick(number), method, load.request(number), timeout));
    }

    /// Runs clients that each wait for their answer. A client ends at its first failure.
    ///
    /// @return the answers per second, up to the last answer
    double closedLoop(Attempts attempts, int clients, Duration time) {
        long startNs = System.nanoTime();
        Stream.generate(() -> repeat(attempts, startNs + time.toNanos(), new CompletableFuture<>()))
                .limit(clients).toList().forEach(CompletableFuture::join);
        return attempts.count(Outcome.ANSWER) * 1e9 / (System.nanoTime() - startNs);
    }

    private CompletableFuture<Void> repeat(
            Attempts attempts, long endNs, CompletableFuture<Void> done) {
        send(attempts, requests.getAndIncrement(), CLOSED_LOOP_DEADLINE).thenAccept(outcome -> {
            if (outcome == Outcome.ANSWER && System.nanoTime() - endNs < 0) {
                repeat(attempts, endNs, done);
            } else {
                done.complete(null);
            }
        });
        return done;
    }

    /// Sends at a fixed rate, whatever the server answers, until it is closed.
    final class OpenLoop implements AutoCloseable {

        private final Attempts attempts = new Attempts();
        private final long periodNs;
        private final int retries;
        private final Future<?> timer;
        private long dueNs = System.nanoTime();
        private volatile long longestDelayNs;

        /// @param retries how often a request is repeated after a timeout
        OpenLoop(double rate, int retries) {
            this.retries = retries;
            periodNs = (long) (1e9 / rate);
            timer = connections.loop()
                    .scheduleAtFixedRate(this::sendNext, 0, periodNs, TimeUnit.NANOSECONDS);
        }

        private void sendNext() {
            longestDelayNs = Math.max(longestDelayNs, System.nanoTime() - dueNs);
            dueNs += periodNs;
            sendWithRetries(requests.getAndIncrement(), retries);
        }

        private void sendWithRetries(int number, int retriesLeft) {
            send(attempts, number, deadline).thenAccept(outcome -> {
                if (outcome == Outcome.TIMEOUT && retriesLeft > 0 && !timer.isCancelled()) {
                    sendWithRetries(number, retriesLeft - 1);
                }
            });
        }

        Attempts attempts() {
            return attempts;
        }

        /// Waits for the open calls, and describes the load.
        String summary() {
            return attempts.summary() + "; sent up to "
                    + TimeUnit.NANOSECONDS.toMillis(longestDelayNs) + " ms late";
        }

        @Override
        public void close() {
            timer.cancel(false);
        }
    }
}
