package kv.server.join;

import java.util.function.BooleanSupplier;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.MaintenanceService;
import kv.member.RunningMember;
import kv.member.call.CallOrigin;
import kv.member.call.InternalCall;
import kv.member.cluster.version.MemberRoom;
import kv.member.cluster.version.ReportedProgram;

/// Adapts the local running member to the interface that its promotion needs.
///
/// @param passedCatchUpCheck whether the member has replayed its log, and then passed the memory
///     check
record RunningLearner(RunningMember member, BooleanSupplier passedCatchUpCheck)
        implements LearnerPromotion.Learner {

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
        return statusOf(member).getRaftAppliedIndex();
    }

    /// Unlike the quota that is reported to peers, the status has the usage during a compaction.
    @Override
    public MemberRoom room() {
        StatusResponse status = statusOf(member);
        return new MemberRoom(member.room(),
                new ReportedProgram.Capacity(status.getDbSizeQuota(), status.getDbSizeInUse()));
    }

    static StatusResponse statusOf(RunningMember member) {
        var status = new AwaitedReply<StatusResponse>();
        member.services(CallOrigin.PROCESS).find(MaintenanceService.class).orElseThrow()
                .status(new InternalCall(), StatusRequest.getDefaultInstance(), status);
        return status.await();
    }

    @Override
    public boolean caughtUp() {
        return passedCatchUpCheck.getAsBoolean()
                && member.probe(false).handle((nothing, failure) -> failure == null).join();
    }

    @Override
    public boolean votes() {
        return passedCatchUpCheck.getAsBoolean() && member.members().stream()
                .anyMatch(row -> row.id() == id() && !row.learner());
    }
}
