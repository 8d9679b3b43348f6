package kv.client.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.MessageLite;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AlarmMember;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.DefragmentRequest;
import kv.api.pb.etcdserverpb.DefragmentResponse;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.client.call.Caller;
import org.junit.jupiter.api.Test;

/// The cluster has both alarms, is compacted already, and its member m3 is down.
class NoSpaceRecoveryTest {

    private final List<String> calls = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private long usedPercent = 10;
    /// Only m1 leaves tombstones out of its quota.
    private long tombstonePercent;

    @Test
    void clearsOnlyNoSpaceAndOnlyAfterEachMemberHasReleasedIt() {
        reclaim();
        assertEquals(List.of("any alarm", "any compact", "m1 range", "m1 defragment", "m1 status",
                "m2 range", "m2 defragment", "m2 status", "any alarm", "clear NOSPACE"), calls);
        assertTrue(steps.contains("m3 is not reachable, and was left out."), steps::toString);
    }

    @Test
    void keepsTheAlarmIfCurrentValuesFillTheQuota() {
        usedPercent = 99;
        String error = assertThrows(KvException.class, this::reclaim).getMessage();
        assertTrue(error.contains("still in use at m1, m2:"), error);
        assertFalse(calls.contains("clear NOSPACE"));
    }

    @Test
    void keptTombstonesDoNotFillTheQuotaOfAMemberThatLeavesThemOut() {
        usedPercent = 99;
        tombstonePercent = 90;
        String error = assertThrows(KvException.class, this::reclaim).getMessage();
        assertTrue(error.contains("still in use at m2:"), error);
    }

    @Test
    void tombstonesExcuseAtMostOneQuota() {
        usedPercent = 199;
        tombstonePercent = 900;
        String error = assertThrows(KvException.class, this::reclaim).getMessage();
        assertTrue(error.contains("still in use at m1, m2:"), error);
    }

    private void reclaim() {
        var view = new ClusterView(Optional.empty(), 1, 1, 1, 1, 9,
                List.of(member(1), member(2), member(3)), List.of(),
                new ClusterView.Read(Optional.empty(), 1));
        new NoSpaceRecovery(new Caller(services("any"), ClientCall::unlimited), this::services,
                id -> id == 1 ? tombstonePercent : 0)
                .run(view, steps::add);
    }

    private static MemberView member(int id) {
        return new MemberView(id, "m" + id, false, List.of("m" + id),
                Optional.of(StatusResponse.getDefaultInstance()).filter(response -> id != 3),
                Optional.of("connection refused").filter(unused -> id == 3));
    }

    @SuppressWarnings("unchecked")
    private Services services(String member) {
        Object both = Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {KvService.class, MaintenanceService.class},
                (proxy, method, given) -> {
                    calls.add(member + " " + method.getName());
                    ((Reply<MessageLite>) given[2]).complete(respond(given[1]));
                    return null;
                });
        return Services.none().with(KvService.class, (KvService) both)
                .with(MaintenanceService.class, (MaintenanceService) both);
    }

    private MessageLite respond(Object request) {
        return switch (request) {
            case CompactionRequest compactionRequest -> throw new KvException(ErrorCode.COMPACTED);
            case DefragmentRequest defragmentRequest -> DefragmentResponse.getDefaultInstance();
            case StatusRequest statusRequest -> StatusResponse.newBuilder()
                    .setDbSizeQuota(100).setDbSizeInUse(usedPercent).build();
            case AlarmRequest alarm -> alarms(alarm);
            default -> RangeResponse.getDefaultInstance();
        };
    }

    private AlarmResponse alarms(AlarmRequest request) {
        if (request.getAction() == AlarmRequest.AlarmAction.DEACTIVATE) {
            calls.add("clear " + request.getAlarm());
        }
        return AlarmResponse.newBuilder()
                .addAlarms(AlarmMember.newBuilder().setAlarm(AlarmType.CORRUPT))
                .addAlarms(AlarmMember.newBuilder().setAlarm(AlarmType.NOSPACE)).build();
    }
}
