package kv.plugin.protocol.grpc.client;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// A call that waits for an endpoint that responds. A read is repeated at the next endpoint if its
/// endpoint fails or falls silent before the first response. Any other call is sent only once,
/// because it may have had its effect. Thread-safe: all state belongs to one serializing executor.
///
/// @param <Q> the request message
/// @param <R> the response message
final class FailoverCall<Q, R> extends ClientCall<Q, R> {

    private final FailoverChannel failover;
    private final MethodDescriptor<Q, R> method;
    private final CallOptions options;
    private final SynchronizationContext serial = new SynchronizationContext(
            (thread, failure) -> cancel("the call has failed", failure));
    /// The caller's operations on this call, kept for as long as another attempt may have to replay
    /// them.
    private final List<Consumer<ClientCall<Q, R>>> replaySteps = new ArrayList<>();
    private final Metadata headers = new Metadata();
    private Listener<R> listener;
    /// Null while the call waits for an endpoint.
    private Attempt attempt;
    private int attemptCount;
    private boolean repeatable;
    private boolean ended;

    FailoverCall(FailoverChannel failover, MethodDescriptor<Q, R> method, CallOptions options) {
        this.failover = failover;
        this.method = method;
        this.options = options;
    }

    @Override
    public void start(Listener<R> responses, Metadata metadata) {
        serial.execute(() -> {
            listener = responses;
            headers.merge(metadata);
            // The call counts as repeatable until its request turns out not to be a read.
            repeatable = method.getType().clientSendsOneMessage();
            awaitEndpoint();
        });
    }

    @Override
    public void request(int count) {
        runOrBuffer(call -> call.request(count));
    }

    @Override
    public void sendMessage(Q request) {
        serial.execute(() -> repeatable &= ReadOnlyRequests.isRead(request));
        runOrBuffer(call -> call.sendMessage(request));
    }

    @Override
    public void halfClose() {
        runOrBuffer(ClientCall::halfClose);
    }

    @Override
    public void cancel(String message, Throwable cause) {
        serial.execute(() -> end(Status.CANCELLED.withDescription(message).withCause(cause)));
    }

    private void runOrBuffer(Consumer<ClientCall<Q, R>> step) {
        serial.execute(() -> {
            if (ended) {
                return;
            }
            if (attempt == null || repeatable) {
                replaySteps.add(step);
            }
            if (attempt != null) {
                step.accept(attempt.call);
            }
        });
    }

    private void awaitEndpoint() {
        CompletableFuture<ManagedChannel> found = failover.findResponding();
        if (options.getDeadline() != null) {
            found.completeOnTimeout(null, options.getDeadline().timeRemaining(TimeUnit.NANOSECONDS),
                    TimeUnit.NANOSECONDS);
        }
        found.thenAcceptAsync(endpoint -> {
            if (endpoint == null) {
                end(Status.DEADLINE_EXCEEDED);
            } else if (!ended) {
                send(endpoint);
            }
        }, serial);
    }

    private void send(ManagedChannel endpoint) {
        abandonAttempt();
        attemptCount++;
        attempt = new Attempt(endpoint);
        Metadata copy = new Metadata(); // gRPC adds to it
        copy.merge(headers);
        attempt.call.start(attempt, copy);
        replaySteps.forEach(step -> step.accept(attempt.call));
        attempt.checkLater();
    }

    private void abandonAttempt() {
        if (attempt != null) {
            attempt.endedBeforeCheck.complete(true);
            attempt.call.cancel("the response is no longer needed", null);
            attempt = null;
        }
    }

    private void end(Status status) {
        if (!ended) {
            ended = true;
            abandonAttempt();
            listener.onClose(status, new Metadata());
        }
    }

    private boolean mayRepeat() {
        return repeatable && attemptCount < failover.endpointCount();
    }

    /// One attempt of the call, at one endpoint.
    private final class Attempt extends Listener<R> {

        private final ManagedChannel endpoint;
        private final ClientCall<Q, R> call;
        /// Becomes true when the attempt is over, and false when it is time to check its endpoint.
        private CompletableFuture<Boolean> endedBeforeCheck = new CompletableFuture<>();

        Attempt(ManagedChannel endpoint) {
            this.endpoint = endpoint;
            call = endpoint.newCall(method, options);
        }

        /// Schedules a check of the endpoint. A large read may take long, so the attempt is given
        /// up only if its endpoint also misses a probe and another endpoint responds.
        void checkLater() {
            if (mayRepeat()) {
                endedBeforeCheck = new CompletableFuture<Boolean>().completeOnTimeout(
                        false, failover.silenceTimeout().toNanos(), TimeUnit.NANOSECONDS);
                endedBeforeCheck.thenAccept(over -> {
                    if (!over) {
                        failover.findResponding().thenAcceptAsync(this::moveTo, serial);
                    }
                });
            }
        }

        private void moveTo(ManagedChannel responding) {
            if (attempt != this || !repeatable) {
                return;
            }
            if (responding == endpoint) {
                checkLater();
            } else {
                send(responding);
            }
        }

        @Override
        public void onMessage(R response) {
            failover.onResponse(endpoint);
            serial.execute(() -> {
                if (attempt == this) {
                    repeatable = false;
                    replaySteps.clear();
                    listener.onMessage(response);
                }
            });
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            serial.execute(() -> {
                if (attempt == this) {
                    onAttemptClosed(status);
                }
            });
        }

        private void onAttemptClosed(Status status) {
            endedBeforeCheck.complete(true);
            attempt = null;
            boolean unavailable = !status.isOk() && Failures.isOfOneMember(status);
            if (unavailable) {
                failover.onFailure(endpoint);
            }
            if (unavailable && mayRepeat()) {
                awaitEndpoint();
            } else {
                end(status);
            }
        }
    }
}
