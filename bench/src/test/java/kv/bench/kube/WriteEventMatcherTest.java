package kv.bench.kube;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WriteEventMatcherTest {

    private final WriteEventMatcher matcher = new WriteEventMatcher();

    @Test
    void anEventMayComeBeforeOrAfterTheResponse() throws InterruptedException {
        matcher.onWatchEvent(2);
        matcher.onWriteAcknowledged(3);
        matcher.onWriteAcknowledged(2);
        matcher.onWatchEvent(3);
        assertTrue(verify());
    }

    @Test
    void anAcknowledgedWriteNeedsItsEventEvenAfterFailures() {
        matcher.onWriteAcknowledged(2);
        matcher.onWriteFailure();
        assertThrows(IllegalStateException.class, this::verify);
    }

    @Test
    void eventsMustBeInOrder() {
        matcher.onWriteAcknowledged(2);
        matcher.onWriteAcknowledged(3);
        matcher.onWatchEvent(3);
        matcher.onWatchEvent(2);
        assertThrows(IllegalStateException.class, this::verify);
    }

    @Test
    void onlyAFailedWriteExplainsAnotherEvent() throws InterruptedException {
        matcher.onWatchEvent(2);
        assertThrows(IllegalStateException.class, this::verify);
        matcher.onWriteFailure();
        assertFalse(verify());
    }

    @Test
    void onlyAFailedWriteExplainsAConflict() throws InterruptedException {
        matcher.onConflict();
        assertThrows(IllegalStateException.class, this::verify);
        matcher.onWriteFailure();
        assertFalse(verify());
    }

    private boolean verify() throws InterruptedException {
        return matcher.awaitAndVerify(KubeObjectKind.LEASES, Duration.ZERO);
    }
}
