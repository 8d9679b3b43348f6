package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import kv.api.ErrorCode;
import kv.api.KvException;
import kv.member.consensus.command.PendingProposal;

/// The result that the caller of a write in a [ScriptedCluster] has received.
final class ScriptedWrite implements PendingProposal.Waiter {

    static final String WAITING = "waiting";
    static final String APPLIED = "applied";

    private String outcome = WAITING;

    /// [#WAITING], [#APPLIED], or the text of the error.
    String outcome() {
        return outcome;
    }

    void assertFailedWith(ErrorCode code) {
        assertEquals(new KvException(code).getMessage(), outcome);
    }

    @Override
    public void applied(Object result) {
        complete(APPLIED);
    }

    @Override
    public void refused(KvException refusal) {
        complete(refusal.getMessage());
    }

    private void complete(String result) {
        assertEquals(WAITING, outcome, "a write gets one result");
        outcome = result;
    }
}
