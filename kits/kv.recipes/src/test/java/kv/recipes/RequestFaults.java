package kv.recipes;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// Delays single requests of a client, or loses their answers. Thread-safe.
final class RequestFaults implements ClientInterceptor {

    /// How the client's requests have ended.
    final Set<Status.Code> statuses = ConcurrentHashMap.newKeySet();

    private final Map<String, Fault> next = new ConcurrentHashMap<>();
    private volatile String dropped = "";

    /// @param caught completes when the client has sent the request
    /// @param delivery lets the request reach the server
    /// @param ended completes when the server has answered
    record Fault(boolean losesAnswer, CompletableFuture<Void> caught,
            CompletableFuture<Void> delivery, CompletableFuture<Void> ended) {

        void deliver() {
            delivery.complete(null);
            ended.join();
        }
    }

    /// @param method such as `Txn`
    Fault delayNext(String method) {
        return add(method, false, new CompletableFuture<>());
    }

    void dropAll(String method) {
        dropped = method;
    }

    void loseNextAnswer(String method) {
        add(method, true, CompletableFuture.completedFuture(null));
    }

    private Fault add(String method, boolean losesAnswer, CompletableFuture<Void> delivery) {
        var fault = new Fault(losesAnswer, new CompletableFuture<>(), delivery,
                new CompletableFuture<>());
        next.put(method, fault);
        return fault;
    }

    private <Q, R> ClientCall<Q, R> recorded(ClientCall<Q, R> call) {
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                call.start(new SimpleForwardingClientCallListener<>(listener) {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        statuses.add(status.getCode());
                        super.onClose(status, trailers);
                    }
                }, headers);
            }
        };
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options,
            Channel channel) {
        if (dropped.equals(method.getBareMethodName())) {
            delayNext(dropped);
        }
        Fault fault = next.remove(method.getBareMethodName());
        ClientCall<Q, R> call = recorded(channel.newCall(method, options));
        return fault == null ? call : new SimpleForwardingClientCall<>(call) {
            private Q request;

            @Override
            public void start(Listener<R> listener, Metadata headers) {
                call.start(new SimpleForwardingClientCallListener<>(listener) {
                    @Override
                    public void onMessage(R answer) {
                        if (!fault.losesAnswer()) {
                            super.onMessage(answer);
                        }
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        super.onClose(fault.losesAnswer() ? Status.UNAVAILABLE : status, trailers);
                        fault.ended().complete(null);
                    }
                }, headers);
            }

            @Override
            public void sendMessage(Q message) {
                request = message;
            }

            @Override
            public void halfClose() {
                fault.delivery().thenRun(() -> {
                    call.sendMessage(request);
                    call.halfClose();
                });
                fault.caught().complete(null);
            }
        };
    }
}
