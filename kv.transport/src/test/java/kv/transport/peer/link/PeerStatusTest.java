package kv.transport.peer.link;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PeerStatusTest {

    private long seconds;
    private final PeerStatus status =
            new PeerStatus(2, () -> { }, () -> TimeUnit.SECONDS.toNanos(seconds));

    private boolean warnsAt(long second, String reason) {
        seconds = second;
        return status.isNews(reason);
    }

    @Test
    void warnsOfAPeerThatWasNeverReachedAndOfEachNewReason() {
        assertFalse(warnsAt(1, "refused"));
        assertTrue(warnsAt(5, "refused"));
        assertFalse(warnsAt(64, "refused"));
        assertTrue(warnsAt(65, "refused"));
        assertFalse(warnsAt(66, "no such host"));
        assertTrue(warnsAt(70, "no such host"));
    }
}
