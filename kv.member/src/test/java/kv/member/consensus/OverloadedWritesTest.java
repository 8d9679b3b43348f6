package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.ByteString;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kv.api.ErrorCode;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.member.call.CleanUpCall;
import org.junit.jupiter.api.Test;

/// Which writes a member refuses because they would end too late.
class OverloadedWritesTest {

    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    /// A write of this size fills the window of large writes.
    private static final int WINDOW_BYTES = 1 << 20;

    private final ScriptedCluster cluster = new ScriptedCluster(3);
    private final ScriptedMember leader = cluster.member(1);
    private final ScriptedMember follower = cluster.member(2);

    private ClientCall within(long ms) {
        return ClientCall.until(cluster.nowNs() + ms * MS);
    }

    private ScriptedWrite putLarge(String key, long timeoutMs) {
        return leader.put(key, WINDOW_BYTES, within(timeoutMs));
    }

    /// Applies what has started, after a time. The next window then starts, and is not applied.
    private void finishWindowAfter(long ms) {
        cluster.advanceClock(ms * MS);
        leader.stateMachine.applyLimitIndex = leader.loop.commitIndex();
        cluster.runUntilIdle();
    }

    /// Leaves a full window and one waiting write, after two windows that have taken the given
    /// times.
    private void queueAfterWindows(long firstMs, long secondMs) {
        leader.stateMachine.pause();
        for (int i = 0; i < 4; i++) {
            putLarge("patient", 6_000);
        }
        leader.put("waiting", WINDOW_BYTES / 2);
        finishWindowAfter(0);
        finishWindowAfter(firstMs);
        finishWindowAfter(secondMs);
    }

    @Test
    void aLargeWriteIsRefusedOnceItHasLessTimeThanTheLastWindowsTook() {
        queueAfterWindows(200, 200);
        ScriptedWrite late = putLarge("late", 480);
        ScriptedWrite inTime = putLarge("in time", 1_000);

        cluster.advanceClock(100 * MS);
        assertEquals(ScriptedWrite.WAITING, late.outcome());
        cluster.advanceClock(100 * MS);
        late.assertFailedWith(ErrorCode.TOO_MANY_REQUESTS);

        leader.stateMachine.resume();
        cluster.runUntilIdle();
        assertEquals(ScriptedWrite.APPLIED, inTime.outcome());
        assertFalse(leader.appliedWrites().contains("late"));
    }

    @Test
    void aLateWriteLeavesItsTurnToTheNext() {
        queueAfterWindows(200, 200);
        cluster.advanceClock(200 * MS);
        ScriptedWrite late = putLarge("late", 250);
        ScriptedWrite inTime = putLarge("in time", 1_000);

        leader.stateMachine.resume();
        cluster.runUntilIdle();

        late.assertFailedWith(ErrorCode.TOO_MANY_REQUESTS);
        assertEquals(ScriptedWrite.APPLIED, inTime.outcome());
    }

    @Test
    void oneSlowWindowIsAPauseAndRefusesNothing() {
        queueAfterWindows(10, 400);
        ScriptedWrite write = putLarge("a", 300);
        cluster.advanceClock(100 * MS);

        leader.stateMachine.resume();
        cluster.runUntilIdle();

        assertEquals(ScriptedWrite.APPLIED, write.outcome());
    }

    /// Queues a write with a deadline of a second behind windows that take 20 ms each, and lets it
    /// start 100 ms before that deadline.
    private ScriptedWrite startLate(long pauseMs) {
        leader.stateMachine.pause();
        int windowCount = (int) (900 - pauseMs) / 20;
        for (int i = 0; i <= windowCount; i++) {
            putLarge("patient", 6_000);
        }
        ScriptedWrite write = putLarge("a", 1_000);
        finishWindowAfter(pauseMs);
        for (int i = 0; i < windowCount; i++) {
            finishWindowAfter(20);
        }
        leader.stateMachine.resume();
        cluster.runUntilIdle();
        return write;
    }

    @Test
    void aWriteKeepsAReserveAfterALongQueue() {
        startLate(0).assertFailedWith(ErrorCode.TOO_MANY_REQUESTS);
    }

    @Test
    void aWriteNeedsNoReserveAfterAPause() {
        assertEquals(ScriptedWrite.APPLIED, startLate(800).outcome());
    }

    @Test
    void anEmptyQueueAdmitsWhateverEarlierWindowsTook() {
        queueAfterWindows(400, 400);
        finishWindowAfter(400);
        ScriptedWrite write = putLarge("a", 150);
        cluster.advanceClock(100 * MS);

        leader.stateMachine.resume();
        cluster.runUntilIdle();

        assertEquals(ScriptedWrite.APPLIED, write.outcome());
    }

    @Test
    void aCancelledLargeWriteFailsWhileItWaits() {
        queueAfterWindows(0, 0);
        ClientCall call = within(5_000);
        ScriptedWrite write = leader.put("a", WINDOW_BYTES, call);

        call.cancel();
        cluster.tick(1);

        write.assertFailedWith(ErrorCode.CANCELED);
    }

    @Test
    void aWriteIsRefusedIfApplyWillOutlastItsDeadlineOrTheRequestTimeout() {
        follower.outputs.applyWaitNs = 1_000 * MS;
        follower.put("late", 0, within(1_400)).assertFailedWith(ErrorCode.TOO_MANY_REQUESTS);
        follower.put("in time", 0, within(1_600));
        follower.put("no deadline");
        follower.outputs.applyWaitNs = 5_000 * MS;
        follower.put("too late for any").assertFailedWith(ErrorCode.TOO_MANY_REQUESTS);

        assertEquals(List.of("in time", "no deadline"), leader.appliedWrites());
    }

    @Test
    void reliefLoginsChangesOfMembersAndOwnWritesAreNotRefused() {
        leader.outputs.applyWaitNs = 60_000 * MS;
        List<ScriptedWrite> writes = new ArrayList<>();
        var login = InternalRaftRequest.newBuilder();
        login.getAuthenticateBuilder().setName("ann");
        for (InternalRaftRequest.Builder command : List.of(unlock(), login)) {
            writes.add(leader.submit(
                    write -> leader.proposer.propose(within(1_000), command, write)));
        }
        writes.add(leader.addLearner(4));
        writes.add(leader.putInternal("own", 0));

        writes.forEach(write -> assertEquals(ScriptedWrite.APPLIED, write.outcome()));
    }

    @Test
    void theCleanUpAfterAClientIsNotRefused() {
        leader.outputs.applyWaitNs = 60_000 * MS;
        leader.registry.budget().admit(56 << 20);
        ClientCall call = ClientCall.unlimited();
        var cleanUp = (CallContext) Proxy.newProxyInstance(CleanUpCall.class.getClassLoader(),
                new Class<?>[] {CallContext.class, CleanUpCall.class},
                (proxy, method, arguments) -> method.invoke(call, arguments));

        assertEquals(ScriptedWrite.APPLIED, leader.put("a", 0, cleanUp).outcome());
    }

    private static InternalRaftRequest.Builder unlock() {
        var command = InternalRaftRequest.newBuilder();
        command.getDeleteRangeBuilder().setKey(ByteString.copyFromUtf8("lock/1"));
        return command;
    }

    @Test
    void aWriteThatRaftHasSeenIsNotRefusedWhenItIsRepeated() {
        cluster.drop(ScriptedCluster.Packet::isProposal);
        ScriptedWrite write = follower.put("a");
        follower.outputs.applyWaitNs = 60_000 * MS;
        cluster.heal();

        cluster.elect(cluster.member(3));

        assertEquals(ScriptedWrite.APPLIED, write.outcome());
    }

    @Test
    void theWindowFollowsTheDelayOfTheOutputs() {
        leader.outputs.delayNs = 200 * MS;
        cluster.tick(1);
        long before = leader.loop.commitIndex();
        leader.stateMachine.pause();
        for (int i = 0; i < 4; i++) {
            putLarge("a", 6_000);
        }
        finishWindowAfter(100);

        assertEquals(before + 1 + 2, leader.loop.commitIndex());
    }
}
