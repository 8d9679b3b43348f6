package kv.bench.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Status;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kv.api.ErrorCode;
import kv.api.KvException;
import org.junit.jupiter.api.Test;

class AttemptsTest {

    private final Attempts attempts = new Attempts();

    @Test
    void countsRefusalsTimeoutsAndOtherErrorsApart() {
        answer(0);
        fail(0, Status.UNKNOWN.withDescription(text(ErrorCode.TOO_MANY_REQUESTS)));
        fail(0, Status.DEADLINE_EXCEEDED);
        fail(0, Status.UNAVAILABLE.withDescription(text(ErrorCode.TIMEOUT)));
        fail(0, Status.UNAVAILABLE.withDescription("io exception"));
        assertEquals("1 answers, 1 refusals, 2 timeouts, 1 errors (UNAVAILABLE: io exception)",
                attempts.summary());
    }

    @Test
    void aPeriodSucceedsWithOneFailureInAHundred() {
        for (int sentNs = 0; sentNs < 99; sentNs++) {
            answer(sentNs);
        }
        fail(99, Status.DEADLINE_EXCEEDED);
        fail(100, Status.DEADLINE_EXCEEDED);
        assertTrue(attempts.sentBetween(0, 100).nearlyAllSucceed());
        assertFalse(attempts.sentBetween(1, 100).nearlyAllSucceed());
        assertFalse(attempts.sentBetween(200, 300).nearlyAllSucceed());
    }

    @Test
    void eachLoadHasItsRowsInTheTable() {
        for (CostlyLoad load : CostlyLoad.values()) {
            List.of("RATE", "SHARE", "AFTER", "REFUSED", "PAUSE").forEach(load::measure);
        }
    }

    private static String text(ErrorCode code) {
        return new KvException(code).getMessage();
    }

    private void answer(long sentNs) {
        attempts.add(sentNs, CompletableFuture.completedFuture(0));
    }

    private void fail(long sentNs, Status status) {
        attempts.add(sentNs, CompletableFuture.failedFuture(status.asRuntimeException()));
    }
}
