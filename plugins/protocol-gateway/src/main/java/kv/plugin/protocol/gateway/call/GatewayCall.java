package kv.plugin.protocol.gateway.call;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.meter.GrpcMethodMetrics;
import kv.api.service.CallContext;
import kv.api.spi.http.HttpExchange;

/// The context of one call, which the service gets. The call ends exactly once: with the service's
/// response, at its deadline, or when the client disconnects.
abstract sealed class GatewayCall implements CallContext permits UnaryCall, StreamingCall {

    /// Memory that the conversion to JSON needs, as a multiple of the encoded message: the message
    /// itself, its decoded form, and the text in a buffer that grows by doubling.
    static final int CONVERSION = 8;

    private static final System.Logger LOG = System.getLogger(GatewayCall.class.getName());

    final HttpExchange exchange;
    final GrpcMethodMetrics counts;
    private final long startNs = System.nanoTime();
    private final long deadlineNs;
    private final CompletableFuture<Void> deadline = new CompletableFuture<>();
    /// Whether the call has ended. This object's lock guards this field and the following ones.
    private boolean ended;
    private boolean cancelled;
    private Runnable cancellation;

    /// @throws KvException if the request's headers are malformed
    GatewayCall(HttpExchange exchange, GrpcMethodMetrics counts) {
        this.counts = counts;
        this.exchange = exchange;
        long timeoutNs = CallHeaders.timeoutNs(exchange);
        deadlineNs = timeoutNs == Long.MAX_VALUE ? timeoutNs : startNs + timeoutNs;
    }

    /// Calls the service, unless the deadline has passed. Must be called on the connection's event
    /// loop.
    final void serve(Runnable service) {
        counts.startedCalls().increment();
        exchange.onClose(this::clientLeft);
        if (deadlineNs != Long.MAX_VALUE) {
            long leftNs = deadlineNs - System.nanoTime();
            if (leftNs <= 0) {
                expire();
                return;
            }
            deadline.orTimeout(leftNs, TimeUnit.NANOSECONDS).whenCompleteAsync(
                    (nothing, late) -> {
                        if (late != null) {
                            expire();
                        }
                    }, loop());
        }
        guarded(service);
    }

    /// Discards the further messages of a WebSocket, after the call's last request.
    final void ignoreMessages() {
        if (exchange instanceof SocketExchange messages) {
            messages.ignoreMessages();
        }
    }

    /// Runs code of the service. An exception ends the call with an error response.
    final void guarded(Runnable step) {
        try {
            step.run();
        } catch (KvException refusal) {
            refuse(refusal);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "a call of " + exchange.path() + " failed", e);
            refuse(new KvException(StatusCode.UNKNOWN, "internal error: see the server's log"));
        }
    }

    private void expire() {
        refuse(new KvException(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded"));
        cancel();
    }

    /// Called on the event loop when the client has closed the connection or its sending half.
    abstract void clientLeft();

    /// Ends the call with an error. Does nothing if it has already ended.
    abstract void refuse(KvException refusal);

    /// Marks the call as ended. The caller that gets `true` must send the end of the response.
    ///
    /// @param status is counted, unless the call has been counted as cancelled
    /// @return false if the call had already ended
    final boolean end(StatusCode status) {
        synchronized (this) {
            if (ended) {
                return false;
            }
            count(status);
            ended = true;
        }
        deadline.complete(null);
        return true;
    }

    /// Runs `action` when the call has ended or its deadline has passed.
    final void afterEnd(Runnable action) {
        deadline.whenComplete((nothing, late) -> action.run());
    }

    private void count(StatusCode status) {
        if (!ended && !cancelled) {
            counts.onCallEnd(status, System.nanoTime() - startNs);
        }
    }

    final synchronized boolean ended() {
        return ended;
    }

    /// Marks the call as cancelled and runs the service's cancellation callback.
    final void cancel() {
        Runnable action;
        synchronized (this) {
            count(StatusCode.CANCELED);
            cancelled = true;
            action = cancellation;
            cancellation = null;
        }
        if (action != null) {
            action.run();
        }
    }

    @Override
    public final Executor loop() {
        return exchange.loop();
    }

    @Override
    public final long deadlineNs() {
        return deadlineNs;
    }

    @Override
    public final Optional<String> metadata(String key) {
        return CallHeaders.metadata(exchange, key);
    }

    @Override
    public final int responseCost() {
        return CONVERSION;
    }

    @Override
    public final String peer() {
        return exchange.peer();
    }

    @Override
    public final synchronized boolean cancelled() {
        return cancelled;
    }

    @Override
    public final void onCancel(Runnable action) {
        synchronized (this) {
            if (!cancelled) {
                cancellation = action;
                return;
            }
        }
        action.run();
    }
}
