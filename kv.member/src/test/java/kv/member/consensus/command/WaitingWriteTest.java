package kv.member.consensus.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import kv.api.service.ClientCall;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// When [WriteAdmission] refuses a large write that waits.
class WaitingWriteTest {

    private static final long TIMEOUT_NS = 100;
    private static final long RESULT_NS = 20;

    private static PendingProposal ownWriteFrom(long startNs) {
        return new PendingProposal(1, CommandPayload.ofBytes(new byte[1]), startNs,
                startNs + TIMEOUT_NS, Runnable::run, PendingProposal.Waiter.NONE);
    }

    private static PendingProposal writeFrom(long startNs) {
        PendingProposal write = ownWriteFrom(startNs);
        write.madeBy(ClientCall.unlimited(), WritePriority.NORMAL);
        return write;
    }

    @ParameterizedTest
    @CsvSource({"150, 110, false", "150, 111, true", "120, 1000, false"})
    void givesWayInAnOverloadAfterHalfOfItsSpareTime(long nowNs, long drainNs, boolean refused) {
        assertEquals(refused, new WriteAdmission(1 << 20).checkWaiting(
                writeFrom(100), RESULT_NS, drainNs, writeFrom(nowNs), nowNs).isPresent());
    }

    @Test
    void aWriteWithoutAClientHasThePriorityOfTheMember() {
        assertEquals(WritePriority.MEMBER, ownWriteFrom(0).priority());
    }
}
