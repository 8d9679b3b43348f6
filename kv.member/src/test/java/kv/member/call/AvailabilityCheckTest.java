package kv.member.call;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.DefragmentRequest;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.service.ClientCall;
import kv.member.loop.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class AvailabilityCheckTest {

    private static final String WATCH = "etcdserverpb.Watch/Watch";
    private static final String SNAPSHOT = "etcdserverpb.Maintenance/Snapshot";
    private static final ClientCall ANY = ClientCall.unlimited();
    private static final ClientCall REQUIRES_LEADER = ANY.with(Map.of("hasleader", "true"));

    private final List<Optional<ErrorCode>> ended = new ArrayList<>();
    private boolean learner;
    private boolean withholdsData;
    private boolean hasLeader = true;
    private final AvailabilityCheck gate =
            new AvailabilityCheck(() -> learner, () -> hasLeader, () -> withholdsData, 10);

    private static void assertRefused(ErrorCode code, Executable call) {
        assertEquals(Optional.of(code), assertThrows(KvException.class, call).code());
    }

    private Runnable open(ClientCall call, String method) {
        var stream = new TrackedCall(
                call, CallOrigin.CLIENT, method, null, Clock.SYSTEM, CallTrace.NONE);
        gate.check(stream);
        return gate.endWhenUnavailable(stream, refusal -> ended.add(refusal.code()));
    }

    private void admit(ClientCall call, MessageLite request) {
        gate.check(new TrackedCall(call, CallOrigin.CLIENT, "", request, Clock.SYSTEM,
                CallTrace.NONE));
    }

    private void passElectionTimeouts(int count, long fromNs) {
        for (int i = 0; i < count; i++) {
            gate.doWork(fromNs + 10L * i);
        }
    }

    @Test
    void aLearnerServesOnlyWhatConcernsItsOwnData() {
        learner = true;

        assertDoesNotThrow(() -> admit(ANY, StatusRequest.getDefaultInstance()));
        assertDoesNotThrow(() -> admit(ANY,
                RangeRequest.newBuilder().setSerializable(true).build()));
        assertDoesNotThrow(() -> open(ANY, SNAPSHOT));
        assertDoesNotThrow(() -> admit(ANY, DefragmentRequest.getDefaultInstance()));
        assertDoesNotThrow(() -> admit(ANY, HashKVRequest.getDefaultInstance()));
        assertRefused(ErrorCode.NOT_SUPPORTED_FOR_LEARNER,
                () -> admit(ANY, RangeRequest.getDefaultInstance()));
        assertRefused(ErrorCode.NOT_SUPPORTED_FOR_LEARNER,
                () -> admit(ANY, PutRequest.getDefaultInstance()));
        assertRefused(ErrorCode.NOT_SUPPORTED_FOR_LEARNER, () -> open(ANY, WATCH));
    }

    @Test
    void withoutALeaderServesOnlyCallsThatDoNotRequireOne() {
        hasLeader = false;

        assertDoesNotThrow(() -> admit(ANY, PutRequest.getDefaultInstance()));
        assertDoesNotThrow(() -> open(ANY, WATCH));
        assertRefused(ErrorCode.NO_LEADER,
                () -> admit(REQUIRES_LEADER, PutRequest.getDefaultInstance()));
        assertRefused(ErrorCode.NO_LEADER, () -> open(REQUIRES_LEADER, WATCH));
    }

    @Test
    void streamsThatNeedALeaderEndAfterThreeElectionTimeoutsWithoutOne() {
        open(ANY, WATCH);
        open(REQUIRES_LEADER, WATCH);
        passElectionTimeouts(2, 1);

        hasLeader = false;
        passElectionTimeouts(2, 21);
        assertEquals(List.of(), ended);

        passElectionTimeouts(2, 41);
        assertEquals(List.of(Optional.of(ErrorCode.NO_LEADER)), ended);
    }

    @Test
    void aLeaderInBetweenRestartsTheCount() {
        open(REQUIRES_LEADER, WATCH);
        hasLeader = false;
        passElectionTimeouts(3, 1);
        hasLeader = true;
        passElectionTimeouts(1, 31);
        hasLeader = false;
        passElectionTimeouts(2, 41);

        assertEquals(List.of(), ended);
    }

    @Test
    void anEndedStreamIsReleased() {
        open(REQUIRES_LEADER, WATCH).run();
        hasLeader = false;
        passElectionTimeouts(9, 1);

        assertEquals(List.of(), ended);
    }

    @Test
    void allStreamsEndAtOnceWhenTheDataIsWithheld() {
        open(ANY, WATCH);
        open(REQUIRES_LEADER, WATCH);
        gate.doWork(1);
        withholdsData = true;
        gate.doWork(2);
        gate.doWork(3);

        assertEquals(2, ended.size());
    }
}
