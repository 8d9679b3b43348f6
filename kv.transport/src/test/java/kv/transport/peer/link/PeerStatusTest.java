package kv.transport.peer.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import kv.api.process.LibraryConflict;
import org.junit.jupiter.api.Test;

class PeerStatusTest {

    private long seconds;
    private final PeerStatus status =
            new PeerStatus(2, () -> { }, () -> TimeUnit.SECONDS.toNanos(seconds));

    private boolean warnsAt(long second, String reason) {
        seconds = second;
        return status.isNews(reason);
    }

    /// An inactive peer's failing connections would otherwise count as a connection fault, which
    /// forbids its restart.
    @Test
    void aPeerThatFlapsIsLoggedOnceAMinute() {
        List<String> lines = new ArrayList<>();
        Logger log = Logger.getLogger(PeerStatus.class.getName());
        log.setFilter(line -> !lines.add(line.getMessage()));
        try {
            for (seconds = 0; seconds < 90; seconds++) {
                status.activate();
                status.deactivate("streamMsg", "sender not found");
            }
        } finally {
            log.setFilter(null);
        }
        assertEquals(5, lines.size(), lines::toString);
    }

    @Test
    void aPeerThatStaysInactiveIsSilent() {
        status.activate();
        seconds = 100;
        status.deactivate("streamMsg", "no response in time");
        assertFalse(status.silent());
        seconds = 103;
        status.deactivate("streamMsg", "no response in time");
        assertTrue(status.silent());
        status.activate();
        assertFalse(status.silent());
    }

    @Test
    void blamesALibraryAndNotThePeerForAnErrorOfLinkage() {
        List<String> logged = new ArrayList<>();
        Logger log = Logger.getLogger(PeerStatus.class.getName());
        status.activate();
        log.setFilter(record -> !logged.add(record.getMessage()));
        try {
            var failure = new IOException(new NoSuchMethodError("DecoderException.<init>"));
            status.deactivate("streamMsg", "broken", failure);
            seconds = 100;
            status.deactivate("pipeline", "broken", failure);
        } finally {
            log.setFilter(null);
        }
        assertFalse(status.active());
        assertEquals(List.of("a library does not fit kvd: java.lang.NoSuchMethodError:"
                + " DecoderException.<init>. Next: " + LibraryConflict.NEXT_STEP), logged);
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
