package kv.member.consensus.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.service.ClientCall;
import kv.member.call.audit.LeaseKeys;
import org.junit.jupiter.api.Test;

class PendingProposalTest {

    private final List<Object> results = new ArrayList<>();
    private final PendingProposal proposal = new PendingProposal(1,
            CommandPayload.ofBytes(new byte[1]), 0, 1, Runnable::run, new PendingProposal.Waiter() {
                @Override
                public void revoking(LeaseKeys keys) {
                    results.add(keys);
                }

                @Override
                public void applied(Object result) {
                    results.add(result);
                }

                @Override
                public void refused(KvException refusal) {
                    results.add(refusal.getMessage());
                }
            });

    @Test
    void onlyOnePartyMayCompleteIt() {
        var registry = new ProposalRegistry(new WriteAdmission(1));
        registry.add(proposal);

        assertTrue(proposal.claim());

        assertFalse(proposal.claim());
        assertNull(registry.take(proposal.id()));
    }

    @Test
    void theCallerHearsOfRevokedKeysBeforeTheResult() {
        proposal.revoking(LeaseKeys.NONE);
        proposal.succeed("response");
        proposal.run();

        assertEquals(List.of(LeaseKeys.NONE, "response"), results);
    }

    @Test
    void aResponseThatIsTooLargeBecomesAnError() {
        proposal.succeedUnsent(PutRequest.getDefaultInstance(), new KvException(ErrorCode.TIMEOUT));
        proposal.run();

        assertEquals(List.of("etcdserver: request timed out"), results);
    }

    @Test
    void aCallWithoutADeadlineHasTimeLeftWhenTheClockIsNegative() {
        proposal.madeBy(ClientCall.unlimited(), WritePriority.NORMAL);

        assertEquals(6, proposal.timeLeftNs(-5));
    }

    @Test
    void aWriteOfTheMemberItselfGetsItsResultWithoutACall() {
        proposal.appliedIn(new ApplyTurnTimes(0));
        proposal.succeed("response");
        proposal.run();

        assertEquals(List.of("response"), results);
    }

    @Test
    void theLogKeepsOnlyTheBytesOfAnAppliedCommand() throws Exception {
        InternalRaftRequest command = InternalRaftRequest.newBuilder().setID(1).build();
        CommandPayload payload = CommandPayload.of(command);
        assertSame(command, payload.request());

        payload.forget();

        assertEquals(InternalRaftRequest.getDefaultInstance(), payload.decoded());
        assertEquals(command, payload.request());
    }
}
