package kv.server.join;

import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.MaintenanceService;
import kv.member.RunningMember;
import kv.member.call.CallOrigin;
import kv.member.call.OwnCall;

/// The member of this server, as its join sees it.
record RunningLearner(RunningMember member) implements VoteRequest.Learner {

    @Override
    public long id() {
        return member.memberId();
    }

    @Override
    public long clusterId() {
        return member.clusterId();
    }

    @Override
    public long appliedIndex() {
        var status = new AwaitedReply<StatusResponse>();
        member.services(CallOrigin.PROCESS).find(MaintenanceService.class).orElseThrow()
                .status(new OwnCall(), StatusRequest.getDefaultInstance(), status);
        return status.await().getRaftAppliedIndex();
    }

    @Override
    public boolean caughtUp() {
        return serves() && member.probe(false).handle((_, failure) -> failure == null).join();
    }

    @Override
    public boolean votes() {
        return serves() && member.members().stream()
                .anyMatch(row -> row.id() == id() && !row.learner());
    }

    /// Before that, the member may not have replayed its log.
    private boolean serves() {
        return member.ready().isDone() && !member.ready().isCompletedExceptionally();
    }
}
