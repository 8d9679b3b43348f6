package kv.client.cluster;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.AlarmMember;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.DefragmentRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.report.IntegrityReport;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.service.Services;
import kv.client.call.Caller;
import kv.client.local.MemberCalls;

/// Makes a full cluster writable again: removes the history, defragments one member after the
/// other, and clears the alarm `NOSPACE`. In any other order the next write raises the alarm again.
/// The caller blocks.
///
/// @param cluster calls the cluster; its timeout must allow for a defragmentation
/// @param servicesOf returns the services of the member at a client URL
/// @param exemptBytes returns [#keptTombstoneBytes] for the id of a member
public record NoSpaceRecovery(Caller cluster, Function<String, Services> servicesOf,
        LongUnaryOperator exemptBytes) {

    /// The fraction of the quota above which the alarm would soon return.
    private static final double STILL_FULL_FRACTION = 0.95;
    private static final RangeRequest READ_BARRIER = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("health")).setCountOnly(true).build();

    /// Runs all steps. A member that does not respond is left out.
    ///
    /// @param done receives a sentence after each step
    /// @throws KvException if the cluster refuses, or if a member stays full
    public void run(ClusterView view, Consumer<String> done) {
        List<AlarmMember> alarms = cluster.ask(MaintenanceService.class, MaintenanceService::alarm,
                AlarmRequest.getDefaultInstance()).getAlarmsList().stream()
                .filter(alarm -> alarm.getAlarm() == AlarmType.NOSPACE).toList();
        compact(view.revision());
        done.accept("The history begins at revision " + view.revision() + " now.");
        List<String> full = new ArrayList<>();
        for (MemberView member : view.members()) {
            if (member.status().isEmpty() || member.clientUrls().isEmpty()) {
                done.accept(member.shownName() + " is not reachable, and was left out.");
            } else if (isFull(member, defragment(member))) {
                full.add(member.shownName());
            } else {
                done.accept(member.shownName() + " has released its unused space.");
            }
        }
        if (!full.isEmpty()) {
            throw new KvException(StatusCode.FAILED_PRECONDITION, "the history is removed, but"
                    + " more than 95 % of the quota is still in use at " + String.join(", ", full)
                    + ": delete keys or raise --quota-backend-bytes, then reclaim again");
        }
        alarms.forEach(this::clearAlarm);
        if (!alarms.isEmpty()) {
            done.accept("The alarm NOSPACE is cleared.");
        }
    }

    private void compact(long revision) {
        try {
            cluster.ask(KvService.class, KvService::compact,
                    CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build());
        } catch (KvException refusal) {
            if (!refusal.code().equals(Optional.of(ErrorCode.COMPACTED))) {
                throw refusal;
            }
        }
    }

    private StatusResponse defragment(MemberView member) {
        var there = new Caller(servicesOf.apply(member.clientUrls().getFirst()), cluster.context());
        if (!member.learner()) {
            // After a linearizable read, the member knows of the compaction.
            there.ask(KvService.class, KvService::range, READ_BARRIER);
        }
        there.ask(MaintenanceService.class, MaintenanceService::defragment,
                DefragmentRequest.getDefaultInstance());
        return there.ask(MaintenanceService.class, MaintenanceService::status,
                StatusRequest.getDefaultInstance());
    }

    private boolean isFull(MemberView member, StatusResponse status) {
        long quotaBytes = status.getDbSizeQuota();
        double excessBytes = status.getDbSizeInUse() - STILL_FULL_FRACTION * quotaBytes;
        return quotaBytes > 0 && excessBytes > 0
                && excessBytes > Math.min(quotaBytes, exemptBytes.applyAsLong(member.id()));
    }

    /// Asks a member for the size of the tombstones at the compact revision, which do not count
    /// towards its quota. Returns 0 if the member does not report it, like etcd and kvd up to
    /// 0.5.0, whose quota counts them.
    public static long keptTombstoneBytes(MemberCalls calls, long memberId) {
        return calls.askSome(id -> id == memberId, "integrity", IntegrityReport.class,
                        (unused, report) -> report.keptTombstoneBytes())
                .values().stream().findFirst().orElse(0L);
    }

    private void clearAlarm(AlarmMember alarm) {
        cluster.ask(MaintenanceService.class, MaintenanceService::alarm, AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                .setMemberID(alarm.getMemberID()).setAlarm(alarm.getAlarm()).build());
    }
}
