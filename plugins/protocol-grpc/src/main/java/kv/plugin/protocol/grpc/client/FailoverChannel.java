package kv.plugin.protocol.grpc.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.method.HealthMethods;
import kv.api.pb.health.HealthCheckRequest;
import kv.api.pb.health.HealthCheckResponse;
import kv.api.pb.health.HealthCheckResponse.ServingStatus;
import kv.api.service.AwaitedReply;

/// A channel to whichever of several endpoints responds. It stays with an endpoint as long as that
/// endpoint responds. A member that hangs keeps its connections open, so an endpoint that has been
/// quiet for a while must respond to a probe before it gets a call. Thread-safe.
final class FailoverChannel extends Channel {

    private static final long PROBE_TIMEOUT_SECONDS = 3;

    private final List<ManagedChannel> endpoints;
    private final Duration silenceTimeout;
    private ManagedChannel current;
    /// Until when the last response of the current endpoint makes a probe unnecessary.
    private long trustedUntilNs = System.nanoTime();
    private CompletableFuture<ManagedChannel> search = CompletableFuture.completedFuture(null);

    /// The result of probing an endpoint, the most promising first.
    private enum ProbeResult {
        /// Any other response counts, also `Unimplemented`.
        RESPONSE,
        /// The member says that it serves no data.
        NOT_SERVING,
        SILENCE,
        /// A server is listening, but has another certificate or protocol. The user must see that
        /// error.
        MISMATCH,
        NO_CONNECTION;

        static ProbeResult of(Throwable failure) {
            return !(failure instanceof KvException error) ? RESPONSE : switch (error.status()) {
                case DEADLINE_EXCEEDED -> SILENCE;
                case UNAVAILABLE, CANCELED, INTERNAL -> error.getMessage()
                        .startsWith("connection error") ? NO_CONNECTION : MISMATCH;
                default -> RESPONSE;
            };
        }
    }

    /// @param endpoints in the order in which they are tried
    /// @param silenceTimeout how long an endpoint may be silent before the next one is tried
    FailoverChannel(List<ManagedChannel> endpoints, Duration silenceTimeout) {
        this.endpoints = endpoints;
        this.silenceTimeout = silenceTimeout;
        current = endpoints.getFirst();
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        return new FailoverCall<>(this, method, options);
    }

    @Override
    public String authority() {
        return endpoints.getFirst().authority();
    }

    int endpointCount() {
        return endpoints.size();
    }

    Duration silenceTimeout() {
        return silenceTimeout;
    }

    /// Records a response of an endpoint, which makes a probe unnecessary for a while.
    synchronized void onResponse(ManagedChannel endpoint) {
        if (endpoint == current) {
            trustedUntilNs = System.nanoTime() + silenceTimeout.toNanos();
        }
    }

    /// Records that an endpoint could not serve a call. The next search tries it last.
    synchronized void onFailure(ManagedChannel endpoint) {
        if (endpoint == current) {
            current = endpoints.get((endpoints.indexOf(endpoint) + 1) % endpoints.size());
            trustedUntilNs = System.nanoTime();
        }
    }

    /// Finds an endpoint that responds. If none does, the result is an endpoint that may still
    /// respond, or else the one with the most informative error, which the call then gets.
    CompletableFuture<ManagedChannel> findResponding() {
        CompletableFuture<ManagedChannel> found = new CompletableFuture<>();
        List<ManagedChannel> order = new ArrayList<>(endpoints);
        CompletableFuture<ManagedChannel> result;
        synchronized (this) {
            if (!search.isDone()) {
                return search.copy();
            }
            if (trustedUntilNs - System.nanoTime() > 0
                    && current.getState(false) == ConnectivityState.READY) {
                return CompletableFuture.completedFuture(current);
            }
            Collections.rotate(order, -order.indexOf(current));
            search = found.thenApply(this::use);
            result = search.copy();
        }
        probeNext(order, new ArrayList<>(), found);
        return result;
    }

    private synchronized ManagedChannel use(ManagedChannel endpoint) {
        current = endpoint;
        return endpoint;
    }

    /// Probes the endpoints in their order, without giving up on the earlier ones.
    ///
    /// @param probes the results, possibly pending, of the probes that were started so far
    private void probeNext(List<ManagedChannel> order, List<CompletableFuture<ProbeResult>> probes,
            CompletableFuture<ManagedChannel> found) {
        if (found.isDone()) {
            return;
        }
        if (probes.size() == order.size()) {
            CompletableFuture.allOf(probes.toArray(CompletableFuture[]::new)).thenRun(() -> {
                List<ProbeResult> ends = probes.stream().map(CompletableFuture::join).toList();
                found.complete(order.get(ends.indexOf(Collections.min(ends))));
            });
            return;
        }
        ManagedChannel endpoint = order.get(probes.size());
        probes.add(probe(endpoint).whenComplete((end, failure) -> {
            if (end == ProbeResult.RESPONSE) {
                found.complete(endpoint);
            }
        }));
        probes.getLast().copy()
                .completeOnTimeout(null, silenceTimeout.toNanos(), TimeUnit.NANOSECONDS)
                .thenRun(() -> probeNext(order, probes, found));
    }

    private static CompletableFuture<ProbeResult> probe(ManagedChannel endpoint) {
        // After a long outage, gRPC would wait for up to two minutes before it dials again.
        endpoint.resetConnectBackoff();
        var reply = new AwaitedReply<HealthCheckResponse>();
        new Caller(endpoint).call(HealthMethods.CHECK,
                kv.api.service.ClientCall.within(Duration.ofSeconds(PROBE_TIMEOUT_SECONDS)),
                HealthCheckRequest.getDefaultInstance(), reply);
        return reply.future().handle((response, failure) ->
                failure == null && response.getStatus() == ServingStatus.NOT_SERVING
                        ? ProbeResult.NOT_SERVING : ProbeResult.of(failure));
    }
}
