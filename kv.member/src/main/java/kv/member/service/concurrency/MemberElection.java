package kv.member.service.concurrency;

import java.util.function.BooleanSupplier;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3electionpb.CampaignResponse;
import kv.api.pb.v3electionpb.LeaderRequest;
import kv.api.pb.v3electionpb.LeaderResponse;
import kv.api.pb.v3electionpb.ProclaimRequest;
import kv.api.pb.v3electionpb.ProclaimResponse;
import kv.api.pb.v3electionpb.ResignRequest;
import kv.api.pb.v3electionpb.ResignResponse;
import kv.api.service.CallContext;
import kv.api.service.ElectionService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.Services;

/// `v3electionpb.Election`. Any event loop.
public final class MemberElection implements ElectionService {

    private final LocalServices.Backend backend;

    /// @param services this member's services, of which KV, lease and watch are used
    /// @param allClaim returns whether all members claim a key before they grant it
    public MemberElection(
            Services services, PermissionCheck permissions, BooleanSupplier allClaim) {
        backend = LocalServices.Backend.of(services, permissions, allClaim);
    }

    @Override
    public void campaign(
            CallContext call, CampaignRequest request, Reply<CampaignResponse> reply) {
        new Campaign(backend, call, request, reply).start(request.getLease());
    }

    @Override
    public void proclaim(
            CallContext call, ProclaimRequest request, Reply<ProclaimResponse> reply) {
        require(request.hasLeader());
        LocalServices services = new LocalServices(backend, call, reply::fail);
        services.session(request.getLeader().getLease(), lease -> LeaderKeys.proclaim(
                services, request.getLeader(), lease, request.getValue(),
                header -> reply.complete(
                        ProclaimResponse.newBuilder().setHeader(header).build()),
                reply::fail));
    }

    @Override
    public void leader(CallContext call, LeaderRequest request, Reply<LeaderResponse> reply) {
        LocalServices services = new LocalServices(backend, call, reply::fail);
        services.range(new KeyQueue(services, request.getName()).first(), found -> {
            if (found.getKvsCount() == 0) {
                reply.fail(new KvException(StatusCode.UNKNOWN, "election: no leader"));
            } else {
                reply.complete(LeaderResponse.newBuilder()
                        .setHeader(found.getHeader()).setKv(found.getKvs(0)).build());
            }
        });
    }

    @Override
    public void observe(
            CallContext call, LeaderRequest request, ReplyStream<LeaderResponse> reply) {
        new LeaderFeed(backend, call, request, reply);
    }

    @Override
    public void resign(CallContext call, ResignRequest request, Reply<ResignResponse> reply) {
        require(request.hasLeader());
        LeaderKeys.resign(new LocalServices(backend, call, reply::fail), request.getLeader(),
                header -> reply.complete(ResignResponse.newBuilder().setHeader(header).build()));
    }

    private static void require(boolean leaderGiven) {
        if (!leaderGiven) {
            throw new KvException(StatusCode.UNKNOWN, "\"leader\" field must be provided");
        }
    }
}
