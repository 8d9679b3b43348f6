package kv.member.service.maintenance;

import java.util.List;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.pb.etcdserverpb.AlarmMember;
import kv.api.pb.etcdserverpb.DowngradeInfo;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.spi.storage.StorageEngine;
import kv.member.config.Version;
import kv.member.consensus.RaftLoop;
import kv.member.consensus.RaftView;
import kv.member.consensus.apply.Alarms;
import kv.member.consensus.apply.EngineLoop;
import kv.member.service.ServiceContext;

/// Creates the response to `Status`. Any thread.
///
/// @param reported returns the term and the leader for the response
/// @param quotaBytes the quota for the response
/// @param faults returns further reasons for which the member refuses calls
public record StatusReport(ServiceContext context, RaftLoop raft, Supplier<RaftView> reported,
        EngineLoop engine, Alarms alarms, long quotaBytes, Supplier<List<String>> faults)
        implements Supplier<StatusResponse> {

    @Override
    public StatusResponse get() {
        RaftView view = reported.get();
        StorageEngine.Sizes sizes = engine.sizes();
        StatusResponse.Builder answer = StatusResponse.newBuilder()
                .setHeader(context.header())
                .setVersion(Version.ETCD)
                .setDbSize(sizes.totalBytes())
                .setDbSizeInUse(sizes.inUseBytes())
                .setDbSizeQuota(quotaBytes)
                .setLeader(view.leader())
                .setRaftIndex(raft.commitIndex())
                .setRaftTerm(view.term())
                .setRaftAppliedIndex(context.view().get().appliedIndex())
                .setIsLearner(context.cluster().membership().learners()
                        .contains(context.headers().memberId()))
                .setStorageVersion(context.cluster().storageVersion())
                .setDowngradeInfo(DowngradeInfo.newBuilder()
                        .setEnabled(context.cluster().downgrade().enabled())
                        .setTargetVersion(context.cluster().downgrade().target()));
        if (!view.hasLeader()) {
            answer.addErrors(ErrorCode.NO_LEADER.text());
        }
        for (AlarmMember alarm : alarms.active()) {
            answer.addErrors("memberID:" + Long.toUnsignedString(alarm.getMemberID())
                    + " alarm:" + Alarms.name(alarm));
        }
        return answer.addAllErrors(faults.get()).build();
    }
}
