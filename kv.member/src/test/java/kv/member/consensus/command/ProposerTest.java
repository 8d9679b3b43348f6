package kv.member.consensus.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.LeaseCheckpoint;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.service.ClientCall;
import kv.api.spi.authentication.Identity;
import kv.member.call.CallerIdentifier;
import kv.member.consensus.command.PendingProposal.Waiter;
import kv.member.loop.Clock;
import kv.raft.model.ConfChange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProposerTest {

    private static final int MAX_REQUEST_BYTES = 1_000;

    private final List<PendingProposal> proposed = new ArrayList<>();
    private final ProposalRegistry registry = new ProposalRegistry(new WriteAdmission(1 << 20));
    private long backlog;
    private final Proposer proposer = proposer(ProposalCheck.NONE);

    private Proposer proposer(ProposalCheck check) {
        return new Proposer(new RequestIds(-1, 1), registry, proposed::add, Clock.SYSTEM,
                CallerIdentifier.UNKNOWN,
                new Proposer.Limits(() -> backlog, () -> 0, MAX_REQUEST_BYTES, 1, check));
    }

    private void put() {
        proposer.propose(ClientCall.unlimited(), InternalRaftRequest.newBuilder(), Waiter.NONE);
    }

    private long putOwn() {
        return proposer.proposeAsLeader(
                1, Runnable::run, InternalRaftRequest.newBuilder(), Waiter.NONE);
    }

    private void changeMembers() {
        proposer.proposeChange(ClientCall.unlimited(),
                ConfChange.single(ConfChange.Kind.REMOVE, 2), unused -> new byte[1], Waiter.NONE);
    }

    private void fill(WritePriority priority, long bytes) {
        assertEquals(Optional.empty(), registry.admission().reserve(priority, bytes));
    }

    private static void assertOverloaded(Executable proposal) {
        assertEquals(Optional.of(ErrorCode.TOO_MANY_REQUESTS),
                assertThrows(KvException.class, proposal).code());
    }

    @Test
    void refusesUserNamesThatTheOtherMembersWouldDecodeDifferently() {
        putAs("who");
        var refusal =
                assertThrows(KvException.class, () -> putAs("who" + Character.MIN_HIGH_SURROGATE));

        assertEquals(Optional.of(ErrorCode.PERMISSION_DENIED), refusal.code());
        assertEquals(1, proposed.size());
    }

    private void putAs(String user) {
        var caller = new Identity(user, 1);
        var callers = (CallerIdentifier) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {CallerIdentifier.class}, (proxy, method, arguments) -> caller);
        new Proposer(new RequestIds(-1, 1), registry, proposed::add, Clock.SYSTEM, callers,
                new Proposer.Limits(() -> 0, () -> 0, MAX_REQUEST_BYTES, 1, ProposalCheck.NONE))
                .propose(ClientCall.unlimited(), InternalRaftRequest.newBuilder(), Waiter.NONE);
    }

    @Test
    void refusesOnlyClientsWhileApplyIsFarBehind() {
        backlog = WriteAdmission.MAX_BACKLOG;
        put();
        backlog++;
        assertOverloaded(this::put);
        putOwn();
        assertEquals(2, registry.size());
        assertEquals(1, registry.admission().refusalCount(WriteAdmission.Reason.APPLY_BACKLOG));
    }

    @Test
    void keepsAnEighthOfTheMemoryForItselfAndForChangesOfMembers() {
        fill(WritePriority.NORMAL, 7 << 17);
        assertOverloaded(this::put);
        putOwn();
        changeMembers();

        fill(WritePriority.MEMBER, (1 << 20) - registry.admission().usedBytes());
        assertOverloaded(this::putOwn);
        assertOverloaded(this::changeMembers);
        assertEquals(1 << 20, registry.admission().usedBytes(), "a refusal reserves nothing");
        assertEquals(3, registry.admission().refusalCount(WriteAdmission.Reason.MEMORY));
    }

    @Test
    void admitsAProposalAboveTheWholeLimitIfNoOtherIsUnderWay() {
        fill(WritePriority.NORMAL, 2 << 20);
    }

    @Test
    void proposesNothingThatAnotherMemberWouldMisread() {
        Proposer checked = proposer(new ProposalCheck() {
            @Override
            public void admit(InternalRaftRequest.Builder command) {
                throw new KvException(ErrorCode.TIMEOUT);
            }

            @Override
            public void admitLearner() {
                // no learner is added
            }
        });

        assertThrows(KvException.class, () -> checked.proposeInternal(
                Runnable::run, InternalRaftRequest.newBuilder(), Waiter.NONE));
        assertEquals(List.of(), proposed);
    }

    @Test
    void aLeaderLearnsTheRequestIdOfItsEntry() {
        long id = putOwn();
        assertEquals(id, proposed.getFirst().payload().decoded().getHeader().getID());
    }

    @Test
    void aChangeOfMembersCanBeGivenUpByItsClient() {
        changeMembers();
        assertTrue(proposed.getFirst().hasCaller());
    }

    @Test
    void leaseIdsArePositiveAndDifferWhateverTheMemberId() {
        long first = proposer.nextLeaseId();
        assertTrue(first > 0 && proposer.nextLeaseId() > first);
    }

    @Test
    void refusesALargeCommandOfAClient() {
        InternalRaftRequest.Builder put = InternalRaftRequest.newBuilder().setPut(
                PutRequest.newBuilder().setValue(ByteString.copyFrom(new byte[MAX_REQUEST_BYTES])));
        KvException refusal = assertThrows(KvException.class, () -> proposer.propose(
                ClientCall.unlimited(), put, Waiter.NONE));
        assertEquals(Optional.of(ErrorCode.REQUEST_TOO_LARGE), refusal.code());
    }

    /// Checkpoints are exempt from the size limit. A renewal waits for its checkpoint, so it would
    /// never complete if the proposal were refused.
    @Test
    void proposesManyLeaseCheckpointsAtOnce() {
        InternalRaftRequest.Builder checkpoints = InternalRaftRequest.newBuilder();
        for (int i = 0; i < MAX_REQUEST_BYTES; i++) {
            checkpoints.getLeaseCheckpointBuilder()
                    .addCheckpoints(LeaseCheckpoint.newBuilder().setID(i));
        }
        proposer.proposeAsLeader(1, Runnable::run, checkpoints, Waiter.NONE);
        assertEquals(1, proposed.size());
    }

    private void propose(String text) throws TextFormat.ParseException {
        proposer.propose(ClientCall.unlimited(),
                TextFormat.parse(text, InternalRaftRequest.class).toBuilder(), Waiter.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lease_revoke {}", "compaction {}", "alarm {}",
        "delete_range { key: 'a' }",
        "txn { compare { key: 'a' } success { request_delete_range { key: 'a' } } }"})
    void admitsReliefInAnOverloadWithHalfOfTheReserve(String command) throws Exception {
        backlog = WriteAdmission.MAX_BACKLOG + 1;
        fill(WritePriority.NORMAL, 7 << 17);
        propose(command);
        assertEquals(1, proposed.size());

        fill(WritePriority.MEMBER, 1 << 16);
        assertOverloaded(() -> propose(command));
        putOwn();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lease_grant {}", "delete_range { key: 'a' range_end: 'b' }",
        "txn { compare { range_end: 'b' } success { request_delete_range { key: 'a' } } }",
        "txn { success { request_delete_range { key: 'a' range_end: 'b' } } }",
        "txn { success { request_delete_range { key: 'a' } } failure { request_put {} } }"})
    void otherCommandsAreNoRelief(String command) {
        backlog = WriteAdmission.MAX_BACKLOG + 1;
        assertOverloaded(() -> propose(command));
    }
}
