package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.MemberLoops;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.PendingProposal;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import kv.store.memory.MemoryShare;
import kv.store.mvcc.MvccStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the memory of a member that applies the log of another member, which has filled most of
/// its memory, deleted all keys, finished a compaction and filled the memory again. The tested
/// member's compactions are slow.
class ReplayMemoryTest {

    private static final MemoryPlan PLAN = new MemoryPlan(1L << 30, 4 << 20, 1);
    private static final long SHARE_BYTES = PLAN.bytes(MemoryShare.DATA);
    private static final int KEYS = 140;
    private static final int KEY_BYTES = 4_000;
    private static final int QUOTA_BYTES = 2_000_000;
    private static final int MAX_TURNS = 20_000;
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private final SimulatedMember world = new SimulatedMember(1, "--election-timeout", "50000",
            "--compaction-batch-limit", "4", "--compaction-sleep-interval", "1h",
            "--quota-backend-bytes", Integer.toString(QUOTA_BYTES));
    private final Random random = new Random(1);
    private long peakBytes;

    @BeforeEach
    void fillDeleteAndCompact() throws Exception {
        world.start(new MemberMemory(PLAN));
        world.awaitReady();
        fill(KEYS);
        await(() -> store().view().keyCount() == KEYS);
        deleteAll();
        compact(store().view().revision() + 1);
        await(() -> store().view().compactRevision() > 0);
        assertTrue(peakBytes > SHARE_BYTES / 3 * 2 && peakBytes < SHARE_BYTES);
    }

    @Test
    void afterAStartItNeedsNoMoreThanTheOtherMember() throws Exception {
        long originalBytes = peakBytes;
        fill(KEYS);
        crashBeforeApplyAndReplay();

        assertEquals(KEYS, store().view().keyCount());
        assertTrue(peakBytes < originalBytes + SHARE_BYTES / 16, peakBytes + " bytes");
        assertNoAlarmFollows();
    }

    @Test
    void aReplayRaisesNoAlarmForDataThatWasDeletedLater() throws Exception {
        fill(2 * KEYS);
        deleteAll();
        crashBeforeApplyAndReplay();

        assertTrue(peakBytes > SHARE_BYTES / 4 * 5);
        assertNoAlarmFollows();
    }

    @Test
    void whileItServesClientsWritesWaitOnlyWhenItsShareIsFull() {
        fill(10);
        await(() -> store().view().keyCount() == 10);
        assertFalse(store().compactions().isDone());

        // These keys fit only once the key history is compacted. The full number might not fit at
        // all, because the free space in a few index leaves with such long keys varies by a third.
        fill(KEYS / 3 * 2);
        await(() -> store().view().keyCount() == 10 + KEYS / 3 * 2);
        assertTrue(peakBytes < SHARE_BYTES / 16 * 17, peakBytes + " bytes");
        assertNoAlarmFollows();
    }

    @Test
    void whileItServesClientsACompactionDoesNotSuspendTheQuota() {
        exceedTheQuota();
        await(() -> !world.member().state().alarms().active().isEmpty());
        assertFalse(store().compactions().isDone());
    }

    @Test
    void aReplayRaisesNoAlarmForSpaceThatItsLastCompactionWillFree() throws Exception {
        fill(KEYS);
        exceedTheQuota();
        deleteAll();
        compact(store().view().revision() + KEYS + 2);
        crashBeforeApplyAndReplay();

        fill(1);
        await(() -> store().view().keyCount() == 1);
        assertTrue(store().sizeBytes() > QUOTA_BYTES);
        assertNoAlarmFollows();
    }

    @Test
    void aReplayEndsAlthoughCompactionsComeFasterThanTheyFinish() throws Exception {
        fill(KEYS / 2);
        await(() -> store().view().keyCount() == KEYS / 2);
        long revision = store().view().revision();
        for (int i = 0; i < 5; i++) {
            overwriteAndCompact(++revision);
        }
        crashBeforeApply();

        for (int turn = 1; !world.isReady(); turn++) {
            assertTrue(turn < MAX_TURNS / 4, "the member does not become ready");
            if (turn % 50 == 0) {
                overwriteAndCompact(++revision);
            }
            world.rest(TimeUnit.MILLISECONDS.toNanos(500));
            world.turn();
        }
    }

    private void exceedTheQuota() {
        var put = InternalRaftRequest.newBuilder();
        put.getPutBuilder().setKey(ZERO).setValue(ByteString.copyFrom(new byte[QUOTA_BYTES]));
        propose(put);
    }

    private void overwriteAndCompact(long revision) {
        var put = InternalRaftRequest.newBuilder();
        put.getPutBuilder().setKey(ZERO);
        propose(put);
        compact(revision);
    }

    private void compact(long revision) {
        var compaction = InternalRaftRequest.newBuilder();
        compaction.getCompactionBuilder().setRevision(revision);
        propose(compaction);
    }

    private void crashBeforeApplyAndReplay() throws Exception {
        crashBeforeApply();
        await(world::isReady);
    }

    private void crashBeforeApply() throws Exception {
        MemberLoops loops = world.member().loops();
        int work;
        do {
            work = loops.raft().doWork(world.nowNs()) + loops.wal().doWork(world.nowNs());
        } while (work > 0);
        world.loseAndRestorePower();
        world.start(new MemberMemory(PLAN));
    }

    private void assertNoAlarmFollows() {
        for (int turn = 0; turn < 200; turn++) {
            world.turn();
        }
        assertEquals(List.of(), world.member().state().alarms().active());
    }

    private MvccStore store() {
        return world.member().state().store();
    }

    private void fill(int keys) {
        for (int i = 0; i < keys; i++) {
            byte[] key = new byte[KEY_BYTES];
            random.nextBytes(key);
            var put = InternalRaftRequest.newBuilder();
            put.getPutBuilder().setKey(ByteString.copyFrom(key));
            propose(put);
        }
    }

    private void deleteAll() {
        var deletion = InternalRaftRequest.newBuilder();
        deletion.getDeleteRangeBuilder().setKey(ZERO).setRangeEnd(ZERO);
        propose(deletion);
    }

    /// Proposes without admission, as if another member had admitted the command.
    private void propose(InternalRaftRequest.Builder command) {
        command.getHeaderBuilder().setID(1);
        world.member().loops().raft().propose(new PendingProposal(1,
                CommandPayload.of(command.build()), world.nowNs(), Long.MAX_VALUE, Runnable::run,
                PendingProposal.Waiter.NONE));
    }

    private void await(BooleanSupplier condition) {
        for (int turn = 0; !condition.getAsBoolean(); turn++) {
            assertTrue(turn < MAX_TURNS, "the member makes no progress");
            world.turn();
            peakBytes = Math.max(peakBytes, store().footprint().worstCaseBytes());
        }
    }
}
