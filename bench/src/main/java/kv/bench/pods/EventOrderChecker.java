package kv.bench.pods;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// Checks the events of a watch of all keys. Each revision is one update, so each revision must
/// arrive once, in order, and with the previous value. Thread-safe.
final class EventOrderChecker {

    private long lastRevision;
    private String firstFault;

    /// @param lastRevision the last revision before the watch's first event
    EventOrderChecker(long lastRevision) {
        this.lastRevision = lastRevision;
    }

    synchronized void onResponse(ValueSkippingParser.Changes changes) {
        for (ValueSkippingParser.Change event : changes.events()) {
            if (event.revision() != lastRevision + 1) {
                recordFault("got revision " + event.revision());
            } else if (!event.hasPrevious()) {
                recordFault("got no previous value");
            }
            lastRevision = event.revision();
        }
        if (changes.cancelled()) {
            recordFault("was cancelled (" + changes.cancelReason() + ")");
        }
        notifyAll();
    }

    private void recordFault(String what) {
        if (firstFault == null) {
            firstFault = "a watcher " + what + " after revision " + lastRevision;
        }
    }

    synchronized long lastRevision() {
        return lastRevision;
    }

    /// Waits for the events up to revision `last`, and fails if any event was missing or wrong.
    synchronized void awaitAndVerify(long last, Duration patience) throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        while (firstFault == null && lastRevision < last && System.nanoTime() < end) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        if (lastRevision < last) {
            recordFault("got none of the events up to " + last);
        }
        if (firstFault != null) {
            throw new IllegalStateException(firstFault);
        }
    }
}
