package kv.client.cluster;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.MemberListRequest;
import kv.api.pb.etcdserverpb.MemberListResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.spi.client.ClientSession;
import kv.client.call.Caller;

/// What the server at one address has answered. That may be another member than the one that
/// advertises the address, as with `localhost` or a load balancer. Immutable.
///
/// @param status empty if the server has not returned it
/// @param members the result of a linearizable read; empty if that has failed, or at a learner
/// @param failure why the status or the members are missing
record MemberProbe(Optional<StatusResponse> status, Optional<MemberListResponse> members,
        Optional<KvException> failure) {

    /// The read of `etcdctl endpoint health`.
    static final RangeRequest HEALTH_READ =
            RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("health")).build();

    /// The protocol's texts, with their prefixes: the operating system also says "permission
    /// denied" when it refuses a connection, and such a member must not count as one that responds.
    private static final Pattern CALLER_REFUSED = Pattern.compile(
            "(etcdserver|auth): (permission denied|user name is empty)|kvd: .* is limited to ");

    /// Asks a server, and waits for its answers.
    static MemberProbe read(Supplier<Caller> server) {
        Optional<StatusResponse> status = Optional.empty();
        try {
            Caller caller = server.get();
            status = Optional.of(caller.ask(MaintenanceService.class, MaintenanceService::status,
                    StatusRequest.getDefaultInstance()));
            return new MemberProbe(status, status.filter(told -> !told.getIsLearner())
                    .map(told -> readMembers(caller, told)), Optional.empty());
        } catch (KvException failure) {
            return new MemberProbe(status, Optional.empty(), Optional.of(failure));
        }
    }

    /// The list of members waits for the quorum and the log like a key, but needs no permission.
    private static MemberListResponse readMembers(Caller caller, StatusResponse status) {
        if (status.getLeader() == 0) {
            throw new KvException(ErrorCode.NO_LEADER);
        }
        if (status.getVersion().startsWith("3.4.")) {
            readKey(caller); // that version has no linearizable list
        }
        return caller.ask(ClusterService.class, ClusterService::memberList,
                MemberListRequest.newBuilder().setLinearizable(true).build());
    }

    private static void readKey(Caller caller) {
        try {
            caller.ask(KvService.class, KvService::range, HEALTH_READ);
        } catch (KvException failure) {
            // Rights are checked after the quorum has responded.
            if (!refusesCaller(failure.getMessage())) {
                throw failure;
            }
        }
    }

    /// Whether an error is about the caller's rights or limits, and not about the cluster.
    static boolean refusesCaller(String error) {
        return CALLER_REFUSED.matcher(error).find() || error.equals(ClientSession.UNVERIFIED);
    }

    boolean isFrom(long memberId) {
        return status.filter(told -> told.getHeader().getMemberId() == memberId).isPresent();
    }
}
