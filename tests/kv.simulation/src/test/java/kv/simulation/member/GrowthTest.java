package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestHeader;
import kv.api.service.ClientCall;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.PendingProposal;
import kv.member.storage.growth.DataCapacity;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the limit on data growth, by filling a member whose memory plan has a small heap.
class GrowthTest {

    private static final int HEAP_BYTES = 4 << 20;
    private static final int KEY_BYTES = 4_000;
    private static final int MAX_TURNS = 20_000;
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    /// Requests get a long timeout, because simulated time passes quickly.
    private final SimulatedMember world = new SimulatedMember(1, "--election-timeout", "50000");
    private final Random random = new Random(1);
    private long keyCount;

    @BeforeEach
    void fill() throws Exception {
        start(HEAP_BYTES);
        KvException refusal;
        while ((refusal = propose(this::put)) == null) {
            assertTrue(++keyCount < HEAP_BYTES / KEY_BYTES, "there is no limit");
        }
        assertEquals(ErrorCode.NO_SPACE.status(), refusal.status(), refusal.getMessage());
        assertTrue(refusal.getMessage().startsWith(ErrorCode.NO_SPACE.text() + ": the stored data"),
                refusal.getMessage());
    }

    @Test
    void writesWorkAgainAfterADeletionAndACompaction() throws Exception {
        assertEquals(List.of(), world.member().state().alarms().active());
        deleteAndCompact();
        assertNull(propose(this::put));
        world.loseAndRestorePower();
        start(HEAP_BYTES);
        await(() -> room().neededBytes() < room().limitBytes() / 2);
    }

    @Test
    void aStoreAboveThePlanStartsAndCanBeEmptied() throws Exception {
        world.loseAndRestorePower();
        start(HEAP_BYTES / 4);
        assertEquals(keyCount, world.member().state().store().view().keyCount());
        assertTrue(room().putRefusal().orElseThrow().contains("Next: delete keys and compact"));
        deleteAndCompact();
        assertTrue(room().putRefusal().isEmpty());
    }

    @Test
    void writesThatAnotherMemberAdmitsRaiseTheAlarm() {
        while (!world.member().state().alarms().raised(AlarmType.NOSPACE)) {
            assertTrue(room().neededBytes() < room().limitBytes() / 8 * 9, "there is no alarm");
            commitUnchecked();
        }
        assertEquals(ErrorCode.NO_SPACE.text(), propose(this::put).getMessage());
        deleteAndCompact();
        assertEquals(ErrorCode.NO_SPACE.text(), propose(this::put).getMessage());
        assertNull(propose(command -> command.setAlarm(AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.DEACTIVATE).setAlarm(AlarmType.NOSPACE)
                .setMemberID(world.member().state().recoveredLog().memberId()))));
        assertNull(propose(this::put));
    }

    private void start(long heapBytes) throws Exception {
        world.start(new MemberMemory(new MemoryPlan(1L << 30, heapBytes, 1)));
        world.awaitReady();
    }

    private DataCapacity room() {
        return world.member().services().room();
    }

    private void put(InternalRaftRequest.Builder command) {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        command.setPut(PutRequest.newBuilder().setKey(ByteString.copyFrom(key)));
    }

    private void commitUnchecked() {
        InternalRaftRequest.Builder command =
                InternalRaftRequest.newBuilder().setHeader(RequestHeader.newBuilder().setID(1));
        put(command);
        long before = world.member().state().store().appliedIndex();
        world.member().loops().raft().propose(new PendingProposal(1,
                CommandPayload.of(command.build()), world.nowNs(), Long.MAX_VALUE, Runnable::run,
                PendingProposal.Waiter.NONE));
        await(() -> world.member().state().store().appliedIndex() > before);
    }

    private void deleteAndCompact() {
        assertNull(propose(command -> command.setDeleteRange(
                DeleteRangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO))));
        long revision = world.member().state().store().view().revision();
        assertNull(propose(command -> command.setCompaction(
                CompactionRequest.newBuilder().setRevision(revision))));
        await(() -> room().neededBytes() < room().limitBytes() / 2);
    }

    /// Proposes a command, and returns the refusal; null if the command was applied.
    private KvException propose(Consumer<InternalRaftRequest.Builder> content) {
        InternalRaftRequest.Builder command = InternalRaftRequest.newBuilder();
        content.accept(command);
        ProposalResult outcome = new ProposalResult();
        try {
            world.member().services().context().proposer()
                    .propose(ClientCall.unlimited(), command, outcome);
        } catch (KvException refusal) {
            return refusal;
        }
        await(() -> outcome.done);
        return outcome.refusal;
    }

    private void await(BooleanSupplier condition) {
        for (int turn = 0; !condition.getAsBoolean(); turn++) {
            assertTrue(turn < MAX_TURNS, "the member makes no progress");
            world.turn();
        }
    }

    private static final class ProposalResult implements PendingProposal.Waiter {

        boolean done;
        KvException refusal;

        @Override
        public void applied(Object result) {
            done = true;
        }

        @Override
        public void refused(KvException reason) {
            refusal = reason;
            done = true;
        }
    }
}
