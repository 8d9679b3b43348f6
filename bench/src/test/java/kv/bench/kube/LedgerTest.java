package kv.bench.kube;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LedgerTest {

    private final Ledger ledger = new Ledger();

    @Test
    void anEventMayComeBeforeOrAfterTheResponse() throws InterruptedException {
        ledger.seen(2);
        ledger.acknowledged(3);
        ledger.acknowledged(2);
        ledger.seen(3);
        assertTrue(settle());
    }

    @Test
    void anAcknowledgedWriteNeedsItsEventEvenAfterFailures() {
        ledger.acknowledged(2);
        ledger.failed();
        assertThrows(IllegalStateException.class, this::settle);
    }

    @Test
    void eventsMustBeInOrder() {
        ledger.acknowledged(2);
        ledger.acknowledged(3);
        ledger.seen(3);
        ledger.seen(2);
        assertThrows(IllegalStateException.class, this::settle);
    }

    @Test
    void onlyAFailedWriteExplainsAnotherEvent() throws InterruptedException {
        ledger.seen(2);
        assertThrows(IllegalStateException.class, this::settle);
        ledger.failed();
        assertFalse(settle());
    }

    @Test
    void onlyAFailedWriteExplainsAConflict() throws InterruptedException {
        ledger.conflict();
        assertThrows(IllegalStateException.class, this::settle);
        ledger.failed();
        assertFalse(settle());
    }

    private boolean settle() throws InterruptedException {
        return ledger.settle(Kind.LEASES, Duration.ZERO);
    }
}
