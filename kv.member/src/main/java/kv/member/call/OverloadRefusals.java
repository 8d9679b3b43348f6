package kv.member.call;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashRequest;
import kv.api.pb.etcdserverpb.LeaseLeasesRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.spi.memory.Refusals;
import kv.member.call.traffic.CallStage;
import kv.store.mvcc.RequestChecks;

/// Collects the calls that an overload has cost, by their kind: those that were refused with `too
/// many requests`, and those that their clients gave up after a long wait in a queue. Any thread.
public final class OverloadRefusals {

    /// A client that gives up sooner may just be impatient.
    private static final long MIN_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private volatile String latestCall = "";
    private final Map<String, Refusals> byKind =
            Map.of("reads", newRefusals(), "writes", newRefusals(), "logins", newRefusals());

    private Refusals newRefusals() {
        return new Refusals(() -> Optional.of(latestCall));
    }

    /// The refusals of `reads`, `writes` and `logins`. In place of a holder, each batch names one
    /// of its calls.
    public Map<String, Refusals> byKind() {
        return byKind;
    }

    void onRefusal(TrackedCall call, KvException refusal) {
        boolean refused = refusal.code().filter(ErrorCode.TOO_MANY_REQUESTS::equals).isPresent();
        boolean expired = refusal.status() == StatusCode.CANCELED
                && call.stages().spentNs(CallStage.WAITING) >= MIN_WAIT_NS;
        if (refused || expired) {
            synchronized (this) {
                latestCall = call.method() + " from " + call.peer();
                byKind.get(kind(call)).record();
            }
        }
    }

    private static String kind(TrackedCall call) {
        return switch (call.request()) {
            case AuthenticateRequest login -> "logins";
            case RangeRequest range -> "reads";
            case TxnRequest txn when RequestChecks.readOnly(txn) -> "reads";
            case LeaseTimeToLiveRequest lease -> "reads";
            case LeaseLeasesRequest leases -> "reads";
            case HashRequest hash -> "reads";
            case HashKVRequest hash -> "reads";
            case null -> "reads"; // a stream
            default -> "writes";
        };
    }
}
