package kv.member.storage.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthRoleAddRequest;
import kv.api.pb.etcdserverpb.AuthUserChangePasswordRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.member.cluster.version.EtcdRelease;
import kv.member.cluster.version.LeaderPreference;
import kv.member.cluster.version.ReportedProgram;
import kv.member.cluster.version.ReportedPrograms;
import kv.member.consensus.command.ProposalCheck;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import kv.store.memory.MemoryShare;
import kv.store.memory.SharedHeap;
import kv.store.schema.MemberRow;
import org.junit.jupiter.api.Test;

/// Member 1 has a heap of 1 GB, and member 2 reports less.
class DataCapacityTest {

    private static final long MB = 1 << 20;
    private static final MemoryPlan PLAN = new MemoryPlan(2048 * MB, 1024 * MB, 1);
    private static final long OWN_LIMIT = PLAN.bytes(MemoryShare.DATA);
    private static final List<MemberRow> MEMBERS = List.of(member(1), member(2));
    private static final PutRequest PUT =
            PutRequest.newBuilder().setKey(ByteString.copyFrom(new byte[1_000])).build();

    private long neededBytes;
    private int inFlight;
    private long inFlightBytes;
    private final SharedHeap heap = new SharedHeap(PLAN);
    private final MemberMemory memory = new MemberMemory(PLAN, heap);
    private final DataCapacity capacity = new DataCapacity(1, "m1", memory, () -> neededBytes);
    private final GrowthCheck check = new GrowthCheck(ProposalCheck.NONE, capacity,
            new HeapCost(false), () -> inFlight, () -> inFlightBytes, () -> false);

    private static MemberRow member(long id) {
        return new MemberRow(id, List.of("http://127.0.0.1:" + id), false, "m" + id, List.of());
    }

    private void report(Optional<ReportedProgram.Capacity> reported) {
        ReportedProgram program =
                new ReportedProgram(EtcdRelease.parse("3.7.1").orElseThrow(), OptionalInt.of(1),
                        reported, Optional.empty(), OptionalLong.empty(), true,
                        LeaderPreference.NONE, false);
        capacity.update(MEMBERS, new ReportedPrograms(Map.of(2L, program), true));
    }

    private void report(long limitBytes, long theirBytes) {
        report(Optional.of(new ReportedProgram.Capacity(limitBytes, theirBytes)));
    }

    private static InternalRaftRequest.Builder command() {
        return InternalRaftRequest.newBuilder();
    }

    private String refusal(InternalRaftRequest.Builder command) {
        return assertThrows(KvException.class, () -> check.admit(command)).getMessage();
    }

    @Test
    void theSmallestLimitHoldsBetweenReports() {
        report(64 * MB, 0);
        check.admit(command().setPut(PUT));
        neededBytes = 64 * MB;
        String text = refusal(command().setPut(PUT));
        assertTrue(text.startsWith("etcdserver: mvcc: database space exceeded: the stored data"
                + " needs 65 MiB of heap, and member m2 has 64 MiB for it. Next: "), text);
        long heap = Long.parseLong(text.replaceAll(".*heap of (\\d+) MiB.*", "$1")) * MB;
        assertTrue(new MemoryPlan(2 * heap, heap, 1).bytes(MemoryShare.DATA) > 80 * MB, text);
        assertFalse(capacity.isOverfull());
    }

    /// A member of 256 MB has this limit, because its heap is less than half of its memory.
    @Test
    void aSmallMemberIsAdvisedMoreMemoryThanItHas() {
        report(59 * MB, 0);
        String text = capacity.refusal(45 * MB);
        assertTrue(text.contains("restart that member with 320 MiB of memory"), text);
    }

    @Test
    void rolesAndHashesCountWithTheirLength() {
        neededBytes = OWN_LIMIT - MB;
        String name = "x".repeat(250_000);
        check.admit(command().setAuthRoleAdd(AuthRoleAddRequest.newBuilder().setName("short")));
        refusal(command().setAuthRoleAdd(AuthRoleAddRequest.newBuilder().setName(name)));
        neededBytes = OWN_LIMIT;
        var change = AuthUserChangePasswordRequest.newBuilder().setName("root");
        check.admit(command().setAuthUserChangePassword(change.setHashedPassword("x".repeat(80))));
        refusal(command().setAuthUserChangePassword(change.setHashedPassword(name)));
    }

    @Test
    void aMemberWhoseDataNeedsMoreLowersTheLimit() {
        neededBytes = 40 * MB;
        report(64 * MB, 43 * MB);
        assertEquals(61 * MB, capacity.limitBytes());
        report(64 * MB, 70 * MB);
        assertTrue(capacity.putRefusal().isPresent());
        neededBytes = MB;
        assertEquals(Optional.empty(), capacity.putRefusal());
    }

    @Test
    void catchingUpAfterAReportDoesNotCountTheDataTwice() {
        report(64 * MB, 50 * MB);
        neededBytes = 50 * MB;
        assertEquals(Optional.empty(), capacity.putRefusal());
    }

    @Test
    void aSilentMemberKeepsItsLimitUntilItIsRemovedOrReportsNone() {
        ReportedPrograms nobody = new ReportedPrograms(Map.of(), false);
        report(64 * MB, 70 * MB);
        capacity.update(MEMBERS, nobody);
        assertEquals(64 * MB, capacity.limitBytes());
        capacity.update(List.of(member(1)), nobody);
        assertEquals(OWN_LIMIT, capacity.limitBytes());
        report(64 * MB, 0);
        report(Optional.empty());
        assertEquals(OWN_LIMIT, capacity.limitBytes());
    }

    @Test
    void borrowedMemoryCountsOnlyWhereTheDataCanReachIt() {
        memory.setBorrowedDataBytes(100 * MB);
        assertEquals(100 * MB, capacity.borrowedBytes());
        assertEquals(OWN_LIMIT, capacity.limitBytes());
        report(OWN_LIMIT - 70 * MB, 0);
        assertEquals(30 * MB, capacity.borrowedBytes());
        report(64 * MB, 0);
        assertEquals(0, capacity.borrowedBytes());
    }

    @Test
    void aLearnerLimitsWritesOnlyAfterItsPromotion() {
        var nobody = new ReportedPrograms(Map.of(), false);
        report(64 * MB, 0);
        capacity.update(List.of(member(1), member(2).withLearner(true)), nobody);
        assertEquals(OWN_LIMIT, capacity.limitBytes());
        assertEquals(Map.of(2L, 64 * MB), capacity.learnerLimits());

        capacity.update(MEMBERS, nobody);
        assertEquals(64 * MB, capacity.limitBytes());
    }

    @Test
    void aFullLearnerPassesWritesOnAndReportsItsOwnLimit() {
        capacity.update(List.of(member(1).withLearner(true), member(2)),
                new ReportedPrograms(Map.of(), false));
        neededBytes = OWN_LIMIT;

        check.admit(command().setPut(PUT));
        check.admit(command().setLeaseGrant(LeaseGrantRequest.getDefaultInstance()));
        assertEquals(OWN_LIMIT, capacity.monitoredLimitBytes());
        assertEquals(0, capacity.clusterCapacity().borrowedBytes());
    }

    @Test
    void onlyGrowthIsRefused() {
        neededBytes = OWN_LIMIT;
        TxnRequest.Builder nested = TxnRequest.newBuilder()
                .addFailure(RequestOp.newBuilder().setRequestPut(PUT));
        refusal(command().setTxn(
                TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestTxn(nested))));
        refusal(command().setLeaseGrant(LeaseGrantRequest.getDefaultInstance()));
        refusal(command().setAuthRoleAdd(AuthRoleAddRequest.getDefaultInstance()));
        check.admit(command().setTxn(TxnRequest.getDefaultInstance()));
        check.admit(command().setLeaseRevoke(LeaseRevokeRequest.getDefaultInstance()));
    }

    @Test
    void proposalsInFlightNeedRoomToo() {
        neededBytes = OWN_LIMIT - MB;
        check.admit(command().setPut(PUT));
        inFlight = 1_000;
        refusal(command().setPut(PUT));
    }

    @Test
    void largeProposalsInFlightNeedAllTheirRoom() {
        var role = AuthRoleAddRequest.newBuilder().setName("r".repeat(250_000));
        inFlight = 150;
        inFlightBytes = 150 * 100;
        check.admit(command().setAuthRoleAdd(role));
        inFlightBytes = 150 * 250_000;
        refusal(command().setAuthRoleAdd(role));
    }

    @Test
    void theClientsOfAnotherVoterCountWhileItReports() {
        memory.setBorrowedDataBytes(MB);
        assertEquals(MB, capacity.localCapacity().borrowedBytes());
        report(Optional.of(new ReportedProgram.Capacity(OWN_LIMIT, 0, 100 * MB)));
        assertEquals(100 * MB, capacity.borrowedBytes());
        assertEquals(OWN_LIMIT, capacity.limitBytes());
        capacity.update(MEMBERS, new ReportedPrograms(Map.of(), false));
        assertEquals(MB, capacity.borrowedBytes());
    }

    @Test
    void countsTheDataOfAnotherMemberInTheJvmUntilItStops() {
        long aloneBytes = capacity.limitBytes();
        neededBytes = aloneBytes / 2;
        try (SharedHeap.Tenant other = heap.join(PLAN)) {
            assertEquals(aloneBytes, capacity.limitBytes());
            other.measureDataBy(() -> aloneBytes / 2);
            assertTrue(capacity.putRefusal().orElseThrow().contains("other members in this JVM"));
            other.measureDataBy(() -> {
                throw new IllegalStateException("the engine is closed");
            });
            assertTrue(capacity.putRefusal().isPresent());
        }
        assertEquals(aloneBytes, capacity.limitBytes());
    }

    @Test
    void aStoreThatIsFullOfKeysBlamesNoHolderOfLeases() {
        neededBytes = OWN_LIMIT;
        refusal(command().setLeaseGrant(LeaseGrantRequest.getDefaultInstance()));
        assertEquals(0, memory.leaseHoldings().refusals().drain().count());
    }
}
