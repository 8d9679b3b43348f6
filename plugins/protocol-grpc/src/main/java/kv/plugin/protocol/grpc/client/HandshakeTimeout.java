package kv.plugin.protocol.grpc.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.api.method.KvMethods;

/// Ends a maintenance call without a deadline if the call gets no connection in time. The kernel
/// accepts TCP connections for a frozen server. gRPC then waits for the server's HTTP/2 settings
/// without a limit, and sends no pings meanwhile. Thread-safe.
final class HandshakeTimeout implements ClientInterceptor {

    private static final String TIMED_OUT = "connection error: handshake timed out";

    private final Duration timeout;

    HandshakeTimeout(Duration timeout) {
        this.timeout = timeout;
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
            MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        if (options.getDeadline() != null || !isMaintenance(method)) {
            return next.newCall(method, options);
        }
        var tracer = new ConnectionTracer();
        return new TimedCall<>(
                next.newCall(method, options.withStreamTracerFactory(tracer)), tracer);
    }

    /// etcdctl's default timeout ends these calls at a frozen member, but is too short for a large
    /// store. Other calls without a deadline, such as a snapshot, wait as they do in etcdctl.
    private static boolean isMaintenance(MethodDescriptor<?, ?> method) {
        return method.getFullMethodName().equals(KvMethods.COMPACT.fullName())
                || method.getType() == MethodDescriptor.MethodType.UNARY
                        && "etcdserverpb.Maintenance".equals(method.getServiceName());
    }

    private final class TimedCall<Q, R> extends SimpleForwardingClientCall<Q, R> {

        private final ConnectionTracer tracer;
        /// Becomes true when the call ends, and false when the time runs out first.
        private final CompletableFuture<Boolean> endedInTime = new CompletableFuture<>();

        TimedCall(ClientCall<Q, R> call, ConnectionTracer tracer) {
            super(call);
            this.tracer = tracer;
        }

        @Override
        public void start(Listener<R> listener, Metadata headers) {
            super.start(new SimpleForwardingClientCallListener<>(listener) {
                @Override
                public void onClose(Status status, Metadata trailers) {
                    endedInTime.complete(true);
                    super.onClose(TIMED_OUT.equals(status.getDescription())
                            ? Status.UNAVAILABLE.withDescription(TIMED_OUT) : status, trailers);
                }
            }, headers);
        }

        /// The timer starts only here, because gRPC throws if a canceled call sends its request.
        @Override
        public void halfClose() {
            super.halfClose();
            if (!tracer.hadConnection()) {
                endedInTime.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .thenAccept(ended -> {
                            if (!ended && !tracer.hadConnection()) {
                                cancel(TIMED_OUT, null);
                            }
                        });
            }
        }
    }
}
