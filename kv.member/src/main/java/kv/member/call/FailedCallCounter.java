package kv.member.call;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.method.Methods;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.metrics.MetricRegistry.Counter;
import kv.member.log.InternalErrorText;
import kv.store.mvcc.RequestChecks;

/// `kvd_server_failed_calls_total`: the calls that have failed through no fault of their clients.
/// gRPC's codes cannot tell that: a full member and a client's limit have the same code, and so do
/// a lost quorum and a deadline of a millisecond. Any thread.
public final class FailedCallCounter {

    /// A call that is given up sooner says more about its client than about the cluster.
    private static final long MIN_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /// The counters, by the full name of the gRPC method.
    private final Map<String, Counter> counters = new HashMap<>();
    private final Counter readOnlyTxn;
    private final OverloadRefusals overload = new OverloadRefusals();

    /// Uses the types of [RequestDurationMetrics], which counts the calls that succeed.
    public FailedCallCounter(MetricRegistry metrics) {
        Methods.ALL.forEach(method -> RequestDurationMetrics.type(method)
                .ifPresent(type -> counters.put(method.fullName(), counter(metrics, type))));
        readOnlyTxn = counter(metrics, "ReadonlyTxn");
    }

    private static Counter counter(MetricRegistry metrics, String type) {
        return metrics.counter("kvd_server_failed_calls_total",
                "The number of calls that have failed through no fault of their clients.",
                Map.of("type", type));
    }

    /// The failures that an overload has caused.
    public OverloadRefusals overload() {
        return overload;
    }

    void onRefusal(TrackedUnary<?> call, KvException refusal) {
        if (call.origin() == CallOrigin.CLIENT && counters.containsKey(call.method())
                && !call.hasResponded() && isClustersFault(refusal, call.tookNs())) {
            boolean reads = call.request() instanceof TxnRequest txn && RequestChecks.readOnly(txn);
            (reads ? readOnlyTxn : counters.get(call.method())).increment();
        }
    }

    static boolean isClustersFault(KvException refusal, long waitedNs) {
        return switch (refusal.status()) {
            case DEADLINE_EXCEEDED, CANCELED -> waitedNs >= MIN_WAIT_NS;
            case UNAVAILABLE -> waitedNs >= MIN_WAIT_NS || !beginsWith(refusal, ErrorCode.TIMEOUT);
            case RESOURCE_EXHAUSTED -> beginsWith(refusal, ErrorCode.NO_SPACE);
            case UNKNOWN -> beginsWith(refusal, ErrorCode.TOO_MANY_REQUESTS)
                    || InternalErrorText.forNonRootUsers(refusal) != refusal;
            case DATA_LOSS, INTERNAL -> true;
            default -> false;
        };
    }

    private static boolean beginsWith(KvException refusal, ErrorCode error) {
        return refusal.getMessage().startsWith(error.text());
    }
}
