package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmResponse;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import kv.store.mvcc.MvccStore;
import kv.store.range.RangeParts;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A whole member with `--auto-compaction-mode=space`.
class SpaceModeTest {

    private static final int PERCENT_BYTES = 4_000;
    private static final int MAX_TURNS = 50_000;
    private static final String SPACE = "--auto-compaction-mode=space";
    private static final String PERIODIC = "--auto-compaction-retention=24h";

    private SimulatedMember world = withQuota(100 * PERCENT_BYTES);

    private static SimulatedMember withQuota(long quotaBytes) {
        return new SimulatedMember(1, flags(SPACE, quotaBytes));
    }

    /// Requests get a long timeout, because simulated time passes quickly.
    private static String[] flags(String compaction, long quotaBytes) {
        return new String[] {
            "--election-timeout=50000", compaction, "--quota-backend-bytes=" + quotaBytes};
    }

    private void restartWith(String compaction, int quotaPercent) throws Exception {
        world.loseAndRestorePower();
        world.useFlags(flags(compaction, (long) quotaPercent * PERCENT_BYTES));
        start();
    }

    @BeforeEach
    void start() throws Exception {
        world.start();
        world.awaitReady();
    }

    private MvccStore store() {
        return world.member().state().store();
    }

    private KvService kv() {
        return world.services().find(KvService.class).orElseThrow();
    }

    private boolean hasNoSpaceAlarm() {
        return world.member().state().alarms().raised(AlarmType.NOSPACE);
    }

    private void await(BooleanSupplier condition) {
        for (int turn = 0; !condition.getAsBoolean(); turn++) {
            assertTrue(turn < MAX_TURNS, "the member makes no progress");
            world.turn();
        }
    }

    private void runFor(int seconds) {
        long endNs = world.nowNs() + TimeUnit.SECONDS.toNanos(seconds);
        await(() -> world.nowNs() > endNs);
    }

    /// Puts a key, and returns the text of the refusal; null if the put was applied.
    private String put(String key, int valueBytes) {
        var reply = new AwaitedReply<PutResponse>();
        try {
            kv().put(ClientCall.unlimited(), PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(key))
                    .setValue(ByteString.copyFrom(new byte[valueBytes])).build(), reply);
        } catch (KvException refusal) {
            return refusal.getMessage();
        }
        await(reply.future()::isDone);
        return reply.future().handle((_, failure) -> failure == null ? null : failure.getMessage())
                .join();
    }

    private void alarmAsOperator(AlarmRequest.AlarmAction action) {
        long memberId = world.member().state().id();
        var reply = new AwaitedReply<AlarmResponse>();
        world.services().find(MaintenanceService.class).orElseThrow().alarm(ClientCall.unlimited(),
                AlarmRequest.newBuilder().setAction(action)
                        .setMemberID(memberId).setAlarm(AlarmType.NOSPACE).build(), reply);
        await(reply.future()::isDone);
    }

    private void fillWithCurrentValues() {
        assertNull(put("large", 97 * PERCENT_BYTES));
        runFor(5);
        assertEquals(ErrorCode.NO_SPACE.text(), put("more", 5 * PERCENT_BYTES));
        await(this::hasNoSpaceAlarm);
        runFor(90);
        assertTrue(hasNoSpaceAlarm());
        assertEquals(-1, store().view().compactRevision());
    }

    private void deleteLargeKeys() {
        var reply = new AwaitedReply<DeleteRangeResponse>();
        kv().deleteRange(ClientCall.unlimited(), DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("large"))
                .setRangeEnd(ByteString.copyFromUtf8("large~")).build(), reply);
        await(reply.future()::isDone);
    }

    /// Puts long keys until a put is refused and has raised the `NOSPACE` alarm.
    private void fillWithLongKeys() {
        for (int i = 0; put("large" + i + "x".repeat(PERCENT_BYTES), 1) == null; i++) {
            assertTrue(i < 200, "the quota does not hold");
            runFor(1);
        }
        await(this::hasNoSpaceAlarm);
    }

    private void compactAll() {
        var reply = new AwaitedReply<CompactionResponse>();
        kv().compact(ClientCall.unlimited(), CompactionRequest.newBuilder()
                .setRevision(store().view().revision()).setPhysical(true).build(), reply);
        await(reply.future()::isDone);
        runFor(2);
    }

    @Test
    void deletedKeysThatOutweighTheirValuesEndTheAlarm() {
        fillWithLongKeys();
        deleteLargeKeys();
        await(() -> !hasNoSpaceAlarm());
        assertNull(put("more", 50 * PERCENT_BYTES));
        await(() -> store().sizeBytes() < 55 * PERCENT_BYTES);
        assertFalse(hasNoSpaceAlarm());
    }

    @Test
    void theQuotaLeavesOutKeptTombstonesAlsoAfterARestartUntilTheyAreFreed() throws Exception {
        restartWith(PERIODIC, 100);
        fillWithLongKeys();
        deleteLargeKeys();
        compactAll();
        alarmAsOperator(AlarmRequest.AlarmAction.DEACTIVATE);
        runFor(90);
        restartWith(PERIODIC, 100);
        assertNull(put("more", 50 * PERCENT_BYTES));
        compactAll();
        assertEquals(ErrorCode.NO_SPACE.text(), put("most", 60 * PERCENT_BYTES));
    }

    @Test
    void updatesOfSeveralQuotasAreNotRefused() {
        for (int i = 0; i < 150; i++) {
            assertNull(put("k" + i % 10, 2 * PERCENT_BYTES));
        }
        assertTrue(store().view().revision() - store().view().compactRevision() > 10);
    }

    @Test
    void writesAreSyncedEarlyOnlyNearTheQuota() {
        runFor(70);
        assertTrue(secondsUntilSync("first", 40) > 40);
        assertTrue(secondsUntilSync("second", 20) < 20);
    }

    private long secondsUntilSync(String key, int percent) {
        await(() -> world.heap().unsyncedCommits() == 0);
        long startNs = world.nowNs();
        long expectedBytes = store().sizeBytes() + (long) percent * PERCENT_BYTES;
        assertNull(put(key, percent * PERCENT_BYTES));
        await(() -> store().sizeBytes() >= expectedBytes);
        await(() -> world.heap().unsyncedCommits() == 0);
        return TimeUnit.NANOSECONDS.toSeconds(world.nowNs() - startNs);
    }

    @Test
    void aMemberReportsTheReleaseOfItsLastCompactionAlsoAfterARestart() throws Exception {
        assertNull(put("k", 1));
        assertNull(put("k", 1));
        assertEquals(OptionalLong.of(-1), store().committer().releasedRevision());
        compactAll();
        assertEquals(OptionalLong.of(3), store().committer().releasedRevision());
        restartWith(SPACE, 100);
        assertEquals(OptionalLong.of(3), store().committer().releasedRevision());
    }

    @Test
    void historyIsAlsoCompactedForTheMemory() throws Exception {
        world = withQuota(-1);
        world.start(new MemberMemory(new MemoryPlan(1L << 30, 4 << 20, 1)));
        world.awaitReady();
        long limitBytes = world.member().services().room().limitBytes();
        for (int i = 0; i < 100; i++) {
            assertNull(put("k", (int) (limitBytes / 40)));
        }
        assertTrue(store().view().revision() - store().view().compactRevision() > 10);
    }

    @Test
    void theMembersOwnAlarmEndsWhenThereIsRoomAlsoAfterARestart() throws Exception {
        fillWithCurrentValues();
        world.loseAndRestorePower();
        start();
        assertTrue(hasNoSpaceAlarm());
        deleteLargeKeys();
        await(() -> !hasNoSpaceAlarm());
        assertNull(put("more", 5 * PERCENT_BYTES));
    }

    @Test
    void theAlarmOfAnOperatorStays() {
        fillWithCurrentValues();
        deleteLargeKeys();
        await(() -> !hasNoSpaceAlarm());
        runFor(10);
        alarmAsOperator(AlarmRequest.AlarmAction.ACTIVATE);
        runFor(90);
        assertTrue(hasNoSpaceAlarm());
    }

    @Test
    void anAlarmFromBeforeTheModeEndsOnlyWithTheMode() throws Exception {
        restartWith(PERIODIC, 100);
        fillWithCurrentValues();
        restartWith(PERIODIC, 200);
        runFor(10);
        assertTrue(hasNoSpaceAlarm());
        restartWith(SPACE, 200);
        await(() -> !hasNoSpaceAlarm());
    }

    @Test
    void theAlarmOfAnOperatorFromBeforeTheModeStays() throws Exception {
        restartWith(PERIODIC, 100);
        fillWithCurrentValues();
        alarmAsOperator(AlarmRequest.AlarmAction.DEACTIVATE);
        runFor(10);
        alarmAsOperator(AlarmRequest.AlarmAction.ACTIVATE);
        restartWith(SPACE, 200);
        runFor(90);
        assertTrue(hasNoSpaceAlarm());
    }

    @Test
    void aSlowResponseHoldsUpACompactionOnlyUntilTheQuotaIsFull() {
        assertNull(put("k", 30 * PERCENT_BYTES));
        try (RangeParts response = store().view().parts(RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k")).build(), store().view().revision())) {
            assertNull(put("k", 42 * PERCENT_BYTES));
            await(store()::compactionWaits);
            long patientUntilNs = world.nowNs() + TimeUnit.SECONDS.toNanos(55);
            runFor(2);
            assertTrue(store().compactionWaits());
            assertNull(put("other", 25 * PERCENT_BYTES));
            await(() -> !store().compactionWaits());
            assertTrue(world.nowNs() < patientUntilNs);
            assertFalse(response.done());
        }
    }
}
