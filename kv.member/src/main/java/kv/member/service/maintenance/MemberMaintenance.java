package kv.member.service.maintenance;

import java.util.function.Supplier;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.DefragmentRequest;
import kv.api.pb.etcdserverpb.DefragmentResponse;
import kv.api.pb.etcdserverpb.DowngradeRequest;
import kv.api.pb.etcdserverpb.DowngradeResponse;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.HashRequest;
import kv.api.pb.etcdserverpb.HashResponse;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.MoveLeaderRequest;
import kv.api.pb.etcdserverpb.MoveLeaderResponse;
import kv.api.pb.etcdserverpb.SnapshotRequest;
import kv.api.pb.etcdserverpb.SnapshotResponse;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.CallContext;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.member.service.CommandReply;
import kv.member.service.Leadership;
import kv.member.service.ServiceContext;
import kv.member.storage.snapshot.SnapshotStreams;
import kv.store.auth.AccessCheck;

/// `etcdserverpb.Maintenance`. Any thread.
public final class MemberMaintenance implements MaintenanceService {

    private final ServiceContext context;
    private final Supplier<StatusResponse> status;
    private final Leadership leadership;
    private final SnapshotStreams snapshots;
    private final StateHashes hashes;
    private final Defragmentation defragmentation;

    /// @param status creates the response to `Status`
    /// @param snapshots sends snapshots of the state
    public MemberMaintenance(ServiceContext context, Supplier<StatusResponse> status,
            Leadership leadership, SnapshotStreams snapshots, StateHashes hashes,
            Defragmentation defragmentation) {
        this.context = context;
        this.status = status;
        this.leadership = leadership;
        this.snapshots = snapshots;
        this.hashes = hashes;
        this.defragmentation = defragmentation;
    }

    @Override
    public void alarm(CallContext call, AlarmRequest request, Reply<AlarmResponse> reply) {
        context.proposer().propose(call, InternalRaftRequest.newBuilder().setAlarm(request),
                new CommandReply<>(reply, result -> ((AlarmResponse) result).toBuilder()
                        .setHeader(context.header()).build()));
    }

    @Override
    public void status(CallContext call, StatusRequest request, Reply<StatusResponse> reply) {
        reply.complete(status.get());
    }

    @Override
    public void defragment(
            CallContext call, DefragmentRequest request, Reply<DefragmentResponse> reply) {
        defragmentation.run(call, reply);
    }

    @Override
    public void hash(CallContext call, HashRequest request, Reply<HashResponse> reply) {
        hashes.hash(call, reply);
    }

    @Override
    public void hashKv(CallContext call, HashKVRequest request, Reply<HashKVResponse> reply) {
        hashes.hashKv(call, request, reply);
    }

    @Override
    public void snapshot(
            CallContext call, SnapshotRequest request, ReplyStream<SnapshotResponse> reply) {
        snapshots.send(call, reply, () -> context.viewFor(call, AccessCheck::root));
    }

    @Override
    public void moveLeader(
            CallContext call, MoveLeaderRequest request, Reply<MoveLeaderResponse> reply) {
        leadership.move(request.getTargetID(), call.loop(),
                () -> reply.complete(MoveLeaderResponse.getDefaultInstance()), reply::fail);
    }

    @Override
    public void downgrade(
            CallContext call, DowngradeRequest request, Reply<DowngradeResponse> reply) {
        new Downgrades(context).serve(call, request, reply);
    }
}
