package kv.member.call;

import com.google.protobuf.ByteString;
import java.util.Set;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AuthStatusRequest;
import kv.api.pb.etcdserverpb.AuthUserGetRequest;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.DefragmentRequest;
import kv.api.pb.etcdserverpb.DowngradeRequest;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashRequest;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberPromoteRequest;
import kv.api.pb.etcdserverpb.MemberRemoveRequest;
import kv.api.pb.etcdserverpb.MemberUpdateRequest;
import kv.api.pb.etcdserverpb.MoveLeaderRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.health.HealthCheckRequest;
import kv.api.pb.health.HealthListRequest;
import kv.api.report.IntegrityReport;

/// Which calls a member still serves while a majority contradicts its data. All others are refused,
/// so a new kind of call is refused until it is listed here. That includes every stream, and every
/// write, whose response comes from the member's own data. Stateless.
public final class DataWithholding {

    /// Logins, whose clients may ask for the state and the roles; status; members; and repair.
    private static final Set<Class<?>> SERVED = Set.of(
            AuthenticateRequest.class, AuthStatusRequest.class, AuthUserGetRequest.class,
            StatusRequest.class, AlarmRequest.class, HealthCheckRequest.class,
            HealthListRequest.class, MemberListRequest.class, MemberAddRequest.class,
            MemberRemoveRequest.class, MemberUpdateRequest.class, MemberPromoteRequest.class,
            MoveLeaderRequest.class, HashRequest.class, HashKVRequest.class,
            DefragmentRequest.class, DowngradeRequest.class);
    private static final ByteString ALL_KEYS = ByteString.copyFrom(new byte[1]);

    private DataWithholding() {
    }

    /// Creates the error for a call that is not served.
    public static KvException refusal() {
        return new KvException(StatusCode.UNAVAILABLE, IntegrityReport.DATA_WITHHELD);
    }

    /// Whether an error is a [#refusal()].
    public static boolean isRefusal(KvException error) {
        return IntegrityReport.DATA_WITHHELD.equals(error.getMessage());
    }

    static boolean isServed(TrackedCall call) {
        return call.request() != null && SERVED.contains(call.request().getClass());
    }

    /// Whether a call lists all keys, as an operator does to compare the members.
    static boolean isComparison(TrackedCall call) {
        return call.request() instanceof RangeRequest range && range.getKey().equals(ALL_KEYS)
                && range.getRangeEnd().equals(ALL_KEYS);
    }
}
