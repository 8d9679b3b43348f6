package kv.bench.pods;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// Checks the events of a watch of all keys. Each revision is one update, so each revision must
/// arrive once, in order, and with the previous value. Thread-safe.
final class Sequence {

    private long revision;
    private String fault;

    /// @param revision the last revision before the watch's first event
    Sequence(long revision) {
        this.revision = revision;
    }

    synchronized void add(Skim.Changes changes) {
        for (Skim.Change event : changes.events()) {
            if (event.revision() != revision + 1) {
                fail("got revision " + event.revision());
            } else if (!event.hasPrevious()) {
                fail("got no previous value");
            }
            revision = event.revision();
        }
        if (changes.cancelled()) {
            fail("was cancelled");
        }
        notifyAll();
    }

    private void fail(String what) {
        if (fault == null) {
            fault = "a watcher " + what + " after revision " + revision;
        }
    }

    synchronized long revision() {
        return revision;
    }

    /// Waits for the events up to revision `last`, and fails if any event was missing or wrong.
    synchronized void await(long last, Duration patience) throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        while (fault == null && revision < last && System.nanoTime() < end) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        if (revision < last) {
            fail("got none of the events up to " + last);
        }
        if (fault != null) {
            throw new IllegalStateException(fault);
        }
    }
}
