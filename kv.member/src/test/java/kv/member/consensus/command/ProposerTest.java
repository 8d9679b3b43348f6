package kv.member.consensus.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.LeaseCheckpoint;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.service.ClientCall;
import kv.member.call.Callers;
import kv.member.loop.Clock;
import org.junit.jupiter.api.Test;

class ProposerTest {

    private static final int MAX_REQUEST_BYTES = 1_000;

    private final List<PendingProposal> proposed = new ArrayList<>();
    private final Proposer proposer = new Proposer(new RequestIds(1, 1),
            new ProposalRegistry(new ProposalBudget(1 << 20)), proposed::add, Clock.SYSTEM,
            Callers.UNKNOWN,
            new Proposer.Limits(() -> 0, MAX_REQUEST_BYTES, 1, ProposalCheck.NONE));

    @Test
    void refusesALargeCommandOfAClient() {
        InternalRaftRequest.Builder put = InternalRaftRequest.newBuilder().setPut(
                PutRequest.newBuilder().setValue(ByteString.copyFrom(new byte[MAX_REQUEST_BYTES])));
        KvException refusal = assertThrows(KvException.class, () -> proposer.propose(
                ClientCall.unlimited(), put, PendingProposal.Waiter.NONE));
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
        proposer.proposeAsLeader(1, Runnable::run, checkpoints, PendingProposal.Waiter.NONE);
        assertEquals(1, proposed.size());
    }
}
