package kv.member.service.maintenance;

import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.DowngradeRequest;
import kv.api.pb.etcdserverpb.DowngradeResponse;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.membershippb.DowngradeInfoSetRequest;
import kv.api.service.CallContext;
import kv.api.service.Reply;
import kv.member.cluster.ClusterVersions;
import kv.member.service.CommandReply;
import kv.member.service.ServiceContext;
import kv.transport.peer.PeerVersion;

/// Validates, enables and cancels a downgrade of the cluster by one minor version. While it is
/// enabled, the leader lowers the cluster version, so that members can be restarted with the older
/// etcd. Any thread.
public record Downgrades(ServiceContext context) {

    void serve(CallContext call, DowngradeRequest request, Reply<DowngradeResponse> reply) {
        switch (request.getAction()) {
            case VALIDATE -> {
                PeerVersion target = target(request.getVersion());
                afterRead(call, reply, () -> reply.complete(validate(target)));
            }
            case ENABLE -> {
                PeerVersion target = target(request.getVersion());
                afterRead(call, reply, () -> {
                    validate(target);
                    propose(call, DowngradeInfoSetRequest.newBuilder().setEnabled(true)
                            .setVer(ClusterVersions.text(target)), reply);
                });
            }
            case CANCEL -> afterRead(call, reply, () -> {
                if (context.cluster().downgrade().enabled()) {
                    propose(call, DowngradeInfoSetRequest.newBuilder(), reply);
                } else {
                    // Cancelling when no downgrade is in progress is not an error, as in etcd.
                    reply.complete(response());
                }
            });
            default -> throw new KvException(
                    StatusCode.UNKNOWN, "etcdserver: unknown method");
        }
    }

    private static PeerVersion target(String text) {
        return PeerVersion.parse(text)
                .or(() -> PeerVersion.parse(text + ".0"))
                .orElseThrow(() -> new KvException(ErrorCode.WRONG_DOWNGRADE_VERSION_FORMAT));
    }

    /// Runs `task` when this member has applied everything that was committed before the call.
    private void afterRead(CallContext call, Reply<DowngradeResponse> reply, Runnable task) {
        Consumer<KvException> refuse = reply::fail;
        context.reads().linearizable(call, () -> {
            try {
                task.run();
            } catch (KvException refusal) {
                refuse.accept(refusal);
            }
        }, refuse::accept);
    }

    private DowngradeResponse validate(PeerVersion target) {
        PeerVersion now = PeerVersion.parse(context.cluster().membership().version())
                .orElseThrow(() -> new KvException(ErrorCode.CLUSTER_VERSION_UNAVAILABLE));
        if (!ClusterVersions.downgrades(now, target)) {
            throw new KvException(ErrorCode.INVALID_DOWNGRADE_TARGET_VERSION);
        }
        if (context.cluster().downgrade().enabled()) {
            throw new KvException(ErrorCode.DOWNGRADE_IN_PROCESS);
        }
        return response();
    }

    private void propose(CallContext call, DowngradeInfoSetRequest.Builder info,
            Reply<DowngradeResponse> reply) {
        context.proposer().propose(call, InternalRaftRequest.newBuilder().setDowngradeInfoSet(info),
                new CommandReply<>(reply, applied -> response()));
    }

    /// Creates the response, with the cluster version in the form `major.minor`.
    private DowngradeResponse response() {
        return DowngradeResponse.newBuilder().setHeader(context.header())
                .setVersion(PeerVersion.parse(context.cluster().membership().version())
                        .map(PeerVersion::toString).orElse(""))
                .build();
    }
}
