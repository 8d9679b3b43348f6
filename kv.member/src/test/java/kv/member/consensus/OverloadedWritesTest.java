package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kv.api.ErrorCode;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.member.call.CleanUpCall;
import kv.member.consensus.command.WriteAdmission.Reason;
import kv.member.consensus.command.WritePriority;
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
        ScriptedWrite late = putLarge("late", 380);
        ScriptedWrite inTime = putLarge("in time", 1_000);

        cluster.advanceClock(100 * MS);
        assertEquals(ScriptedWrite.WAITING, late.outcome());
        cluster.advanceClock(100 * MS);
        late.assertFailedWith(ErrorCode.TOO_MANY_REQUESTS);

        leader.stateMachine.resume();
        cluster.runUntilIdle();
        assertEquals(ScriptedWrite.APPLIED, inTime.outcome());
        assertFalse(leader.appliedWrites().contains("late"));
        assertEquals(1, leader.registry.admission().refusalCount(Reason.QUEUE_DEADLINE));
    }

    @Test
    void aLateWriteLeavesItsTurnToTheNext() {
        queueAfterWindows(200, 200);
        cluster.advanceClock(200 * MS);
        ScriptedWrite late = putLarge("late", 150);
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

    /// Sends a burst of writes with a deadline of a second. Each takes 50 ms.
    private List<ScriptedWrite> burst(int count) {
        leader.stateMachine.pause();
        List<ScriptedWrite> writes =
                Stream.generate(() -> putLarge("a", 1_000)).limit(count).toList();
        for (int i = 0; i < count; i++) {
            finishWindowAfter(50);
        }
        return writes;
    }

    @Test
    void aBurstThatJustMeetsItsDeadlinesIsNotRefused() {
        burst(19).forEach(write -> assertEquals(ScriptedWrite.APPLIED, write.outcome()));
    }

    @Test
    void oneShortDeadlineCostsNoOtherWrite() {
        leader.stateMachine.pause();
        List<ScriptedWrite> writes = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            writes.add(putLarge("a", i < 19 ? 1_000 : 6_000));
        }
        putLarge("impatient", 10);
        writes.forEach(unused -> finishWindowAfter(50));

        writes.forEach(write -> assertEquals(ScriptedWrite.APPLIED, write.outcome()));
    }

    @Test
    void aLongerBurstLosesOnlyItsExcess() {
        assertEquals(20, burst(30).stream()
                .filter(write -> write.outcome().equals(ScriptedWrite.APPLIED)).count(), 1);
    }

    @Test
    void inALastingOverloadNoWriteStartsJustBeforeItsDeadline() {
        leader.stateMachine.pause();
        for (int round = 0; round < 30; round++) {
            long sentNs = cluster.nowNs();
            for (int i = 0; i < 3; i++) {
                putLarge(Long.toString(sentNs), 1_000);
            }
            finishWindowAfter(50);
        }

        long tookNs = cluster.nowNs() - Long.parseLong(leader.appliedWrites().getLast());
        assertTrue(tookNs <= 600 * MS, tookNs / MS + " ms");
    }

    @Test
    void aPauseThatOutlastsTheTimeoutCountsOnce() {
        queueAfterWindows(400, 400);
        cluster.advanceClock(3_000 * MS);
        List<ScriptedWrite> writes = List.of(putLarge("a", 6_900), putLarge("b", 6_900));
        cluster.advanceClock(3_300 * MS);
        finishWindowAfter(3_000);

        leader.stateMachine.resume();
        cluster.runUntilIdle();

        writes.forEach(write -> assertEquals(ScriptedWrite.APPLIED, write.outcome()));
    }

    @Test
    void aSlowWriteKeepsItsRoomAndALostOneFreesIt() {
        cluster.drop(ScriptedCluster.Packet::isProposal);
        follower.put("lost", WINDOW_BYTES);
        cluster.heal();
        ScriptedWrite next = follower.put("next", WINDOW_BYTES);
        cluster.tick(30);
        follower.sendEvent(new RaftEvent.Unreachable(3));
        assertEquals(ScriptedWrite.WAITING, next.outcome());

        follower.sendEvent(new RaftEvent.Unreachable(leader.id));

        assertEquals(ScriptedWrite.APPLIED, next.outcome());
    }

    @Test
    void aLaterResultShowsThatAWriteWasLost() {
        cluster.drop(ScriptedCluster.Packet::isProposal);
        follower.put("lost", WINDOW_BYTES / 2);
        cluster.heal();
        follower.put("later", WINDOW_BYTES / 2);

        assertEquals(ScriptedWrite.APPLIED, follower.put("next", WINDOW_BYTES).outcome());
    }

    @Test
    void aWriteThatIsLostUnnoticedFreesItsRoomAtItsTimeout() {
        cluster.drop(ScriptedCluster.Packet::isProposal);
        follower.put("lost", WINDOW_BYTES);
        cluster.heal();
        cluster.tick(10);
        ScriptedWrite next = follower.put("next", WINDOW_BYTES);

        cluster.tick(ScriptedMember.TIMEOUT_TICKS - 8);

        assertEquals(ScriptedWrite.APPLIED, next.outcome());
    }

    @Test
    void aWriteThatStartsLateKeepsItsRoomAfterItsTimeoutUntilItIsApplied() {
        leader.stateMachine.pause();
        leader.put("first", WINDOW_BYTES);
        ScriptedWrite late = leader.put("late", WINDOW_BYTES);
        finishWindowAfter(6_000);
        ScriptedWrite next = leader.put("next", WINDOW_BYTES);
        long lateIndex = leader.loop.commitIndex();

        cluster.advanceClock(2_000 * MS);
        late.assertFailedWith(ErrorCode.TIMEOUT);
        assertEquals(lateIndex, leader.loop.commitIndex());

        leader.stateMachine.resume();
        cluster.runUntilIdle();
        assertEquals(ScriptedWrite.APPLIED, next.outcome());
        assertEquals(0, leader.registry.admission().usedBytes());
    }

    @Test
    void aWriteThatStartsLateAndIsLostFreesItsRoomATimeoutAfterItsStart() {
        cluster.drop(ScriptedCluster.Packet::isProposal);
        follower.put("lost", WINDOW_BYTES);
        cluster.tick(10);
        follower.put("late and lost", WINDOW_BYTES);
        cluster.tick(ScriptedMember.TIMEOUT_TICKS + 10);
        cluster.heal();
        ScriptedWrite next = follower.put("next", WINDOW_BYTES);
        assertEquals(ScriptedWrite.WAITING, next.outcome());

        cluster.tick(ScriptedMember.TIMEOUT_TICKS - 15);

        assertEquals(ScriptedWrite.APPLIED, next.outcome());
        assertEquals(0, follower.registry.admission().usedBytes());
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
        follower.applyWaitNs = 1_000 * MS;
        follower.put("late", 0, within(900)).assertFailedWith(ErrorCode.TOO_MANY_REQUESTS);
        follower.put("in time", 0, within(1_100));
        follower.put("no deadline");
        follower.applyWaitNs = 7_100 * MS;
        follower.put("too late for any").assertFailedWith(ErrorCode.TOO_MANY_REQUESTS);

        assertEquals(List.of("in time", "no deadline"), leader.appliedWrites());
        assertEquals(2, follower.registry.admission().refusalCount(Reason.APPLY_DEADLINE));
    }

    @Test
    void aMarginAppliesFromABacklogThatIsTooLongUntilItsEnd() {
        for (long waitMs : List.of(900, 1_100, 900, 600, 0, 900)) {
            leader.applyWaitNs = waitMs * MS;
            leader.put(Long.toString(waitMs), 0, within(1_000));
        }

        assertEquals(List.of("900", "600", "0", "900"), leader.appliedWrites());
    }

    @Test
    void aLargeUnlockIsNotRefusedInTheQueue() {
        queueAfterWindows(200, 200);
        var unlock = InternalRaftRequest.newBuilder();
        unlock.getDeleteRangeBuilder().setKey(ByteString.copyFrom(new byte[WINDOW_BYTES]));
        ScriptedWrite write =
                leader.submit(waiter -> leader.proposer.propose(within(380), unlock, waiter));

        finishWindowAfter(200);

        assertEquals(ScriptedWrite.WAITING, write.outcome());
    }

    @Test
    void reliefLoginsChangesOfMembersAndOwnWritesAreNotRefused() {
        leader.applyWaitNs = 60_000 * MS;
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
        leader.applyWaitNs = 60_000 * MS;
        leader.registry.admission().reserve(WritePriority.NORMAL, 56 << 20);
        ClientCall call = ClientCall.unlimited();
        var cleanUp = (CallContext) Proxy.newProxyInstance(CleanUpCall.class.getClassLoader(),
                new Class<?>[] {CallContext.class, CleanUpCall.class},
                (proxy, method, arguments) -> method.getDeclaringClass() == CleanUpCall.class
                        ? Boolean.TRUE : method.invoke(call, arguments));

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
        follower.applyWaitNs = 60_000 * MS;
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
