package kv.client.cluster;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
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
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.service.Services;
import kv.client.call.Caller;

/// Makes a full cluster writable again: removes the history, defragments one member after the
/// other, and clears the alarm `NOSPACE`. In any other order the next write raises it again. The
/// caller blocks.
///
/// @param cluster its calls must have time for a defragmentation
/// @param servicesOf returns the services of the member at a client URL
public record Reclaim(Caller cluster, Function<String, Services> servicesOf) {

    /// What the user must agree to.
    public static final String QUESTION = "Remove the history of all keys and defragment each"
            + " member? Earlier changes can then no longer be undone.";

    /// The part of the quota above which the alarm would soon return.
    private static final double STILL_FULL = 0.95;
    private static final RangeRequest BARRIER = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("health")).setCountOnly(true).build();

    /// Runs all steps. A member that does not respond is left out.
    ///
    /// @param done receives a sentence after each step
    /// @throws KvException if the cluster refuses, or if current values fill the quota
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
            } else if (isFull(defragment(member))) {
                full.add(member.shownName());
            } else {
                done.accept(member.shownName() + " has released its unused space.");
            }
        }
        if (!full.isEmpty()) {
            throw new KvException(StatusCode.FAILED_PRECONDITION, "the history is removed, but"
                    + " current values fill the quota of " + String.join(", ", full)
                    + ": delete some or raise --quota-backend-bytes, then reclaim again");
        }
        alarms.forEach(this::clear);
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
            there.ask(KvService.class, KvService::range, BARRIER);
        }
        there.ask(MaintenanceService.class, MaintenanceService::defragment,
                DefragmentRequest.getDefaultInstance());
        return there.ask(MaintenanceService.class, MaintenanceService::status,
                StatusRequest.getDefaultInstance());
    }

    private static boolean isFull(StatusResponse status) {
        return status.getDbSizeQuota() > 0
                && status.getDbSizeInUse() > STILL_FULL * status.getDbSizeQuota();
    }

    private void clear(AlarmMember alarm) {
        cluster.ask(MaintenanceService.class, MaintenanceService::alarm, AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                .setMemberID(alarm.getMemberID()).setAlarm(alarm.getAlarm()).build());
    }
}
