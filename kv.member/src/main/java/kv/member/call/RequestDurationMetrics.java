package kv.member.call;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import kv.api.method.Method;
import kv.api.method.Methods;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.service.AuthService;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.loop.LatencyBySuccess;
import kv.store.mvcc.RequestChecks;

/// `etcd_server_request_duration_seconds`: the time of the calls that etcd measures, by the type of
/// the request and by success. Any thread.
public final class RequestDurationMetrics {

    /// The histograms, by the full name of the gRPC method.
    private final Map<String, LatencyBySuccess> times = new HashMap<>();
    private final LatencyBySuccess readOnlyTxn;

    public RequestDurationMetrics(MetricRegistry metrics) {
        for (Method<?, ?, ?> method : Methods.ALL) {
            type(method).ifPresent(type -> times.put(method.fullName(), times(metrics, type)));
        }
        readOnlyTxn = times(metrics, "ReadonlyTxn");
    }

    /// etcd's name for the requests of a method; empty if it does not measure them.
    static Optional<String> type(Method<?, ?, ?> method) {
        String name = method.fullName().substring(method.fullName().indexOf('/') + 1);
        return Optional.ofNullable(switch (name) {
            case "Range", "Put", "DeleteRange", "Txn", "LeaseGrant", "LeaseRevoke", "Alarm" -> name;
            case "Compact" -> "Compaction";
            default -> method.service() != AuthService.class ? null
                    : name.startsWith("Auth") ? name : "Auth" + name;
        });
    }

    private static LatencyBySuccess times(MetricRegistry metrics, String type) {
        return new LatencyBySuccess(metrics, "etcd_server_request_duration_seconds",
                "Response latency distribution in seconds for each type.", Map.of("type", type),
                LatencyBySuccess.doublingBuckets(0.001, 14));
    }

    /// Whether a call is measured. As in etcd, one that the gate has refused is not.
    boolean covers(TrackedUnary<?> call) {
        return call.origin() == CallOrigin.CLIENT && call.wasAdmitted()
                && times.containsKey(call.method());
    }

    /// Adds the time of a call that is [covered][#covers].
    void observe(TrackedUnary<?> call) {
        boolean reads = call.request() instanceof TxnRequest txn && RequestChecks.readOnly(txn);
        (reads ? readOnlyTxn : times.get(call.method()))
                .observe(call.hasResponded(), call.tookNs());
    }
}
