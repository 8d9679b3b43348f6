package kv.member.service.lease;

import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.LeaseLeasesRequest;
import kv.api.pb.etcdserverpb.LeaseLeasesResponse;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeResponse;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.service.CallContext;
import kv.api.service.LeaseService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.member.call.TrackedCall;
import kv.member.call.audit.LeaseKeys;
import kv.member.consensus.apply.GrowthCost;
import kv.member.consensus.command.PendingProposal;
import kv.member.service.CommandReply;
import kv.member.service.Quota;
import kv.member.service.ReadLane;
import kv.member.service.ServiceContext;
import kv.store.auth.AccessCheck;

/// `etcdserverpb.Lease`. Any thread.
///
/// A renewal waits until the leadership is confirmed, and a request for times or lists starts with
/// a linearizable read. So a member that has lost the leadership answers neither.
public final class ReplicatedLease implements LeaseService {

    private final ServiceContext context;
    private final Quota quota;
    private final LeaseAdmission admission;
    private final LeaseRouting routing;
    private final LeaseTimes times;

    /// @param routing forwards requests to the leader
    /// @param times creates the responses of this member
    public ReplicatedLease(ServiceContext context, Quota quota, LeaseAdmission admission,
            LeaseRouting routing, LeaseTimes times) {
        this.context = context;
        this.quota = quota;
        this.admission = admission;
        this.routing = routing;
        this.times = times;
    }

    @Override
    public void leaseGrant(
            CallContext call, LeaseGrantRequest request, Reply<LeaseGrantResponse> reply) {
        quota.check(GrowthCost.LEASE_GRANT);
        String holder = context.holder(call);
        admission.admit(holder);
        LeaseGrantRequest named = request;
        while (named.getID() == 0) {
            named = named.toBuilder().setID(context.proposer().nextLeaseId()).build();
        }
        context.proposer().propose(call, InternalRaftRequest.newBuilder().setLeaseGrant(named),
                new CommandReply<>(reply, result -> {
                    var granted = (LeaseGrantResponse) result;
                    admission.onGrant(holder, granted.getID());
                    return granted;
                }));
    }

    @Override
    public void leaseRevoke(
            CallContext call, LeaseRevokeRequest request, Reply<LeaseRevokeResponse> reply) {
        context.proposer().propose(call, InternalRaftRequest.newBuilder().setLeaseRevoke(request),
                new Revocation(call, reply));
    }

    private record Revocation(CallContext call, Reply<LeaseRevokeResponse> reply)
            implements PendingProposal.Waiter {
        @Override
        public void revoking(LeaseKeys keys) {
            TrackedCall.of(call).onLeaseRevoke(keys);
        }

        @Override
        public void applied(Object result) {
            reply.complete((LeaseRevokeResponse) result);
        }

        @Override
        public void refused(KvException refusal) {
            reply.fail(refusal);
        }
    }

    @Override
    public RequestSink<LeaseKeepAliveRequest> leaseKeepAlive(
            CallContext call, ReplyStream<LeaseKeepAliveResponse> reply) {
        return new KeepAliveStream(call, reply, routing, context);
    }

    @Override
    public void leaseTimeToLive(CallContext call, LeaseTimeToLiveRequest request,
            Reply<LeaseTimeToLiveResponse> reply) {
        routing.timeToLive(call, request, answer -> complete(call, answer, reply),
                refusal -> call.loop().execute(() -> reply.fail(refusal)));
    }

    /// Checks that the caller may read the listed keys, and completes the call. A response with
    /// keys arrives on the read thread that has listed them, which handles the refusal.
    private void complete(CallContext call, LeaseTimeToLiveResponse answer,
            Reply<LeaseTimeToLiveResponse> reply) {
        if (answer.getKeysCount() > 0) {
            context.viewFor(call, access -> access.leaseKeysReadable(answer.getKeysList()));
        }
        LeaseTimeToLiveResponse response = answer.toBuilder().setHeader(context.header()).build();
        call.loop().execute(() -> reply.complete(response));
    }

    @Override
    public void leaseLeases(
            CallContext call, LeaseLeasesRequest request, Reply<LeaseLeasesResponse> reply) {
        context.reads().linearizable(call, () -> times.leases().whenCurrent(call.loop(),
                () -> context.pool().memory().read(call, ReadLane.LARGE, budget -> {
                    context.viewFor(call, AccessCheck::leasesReadable);
                    reply.complete(times.list(budget));
                }, reply::fail)), reply::fail);
    }
}
