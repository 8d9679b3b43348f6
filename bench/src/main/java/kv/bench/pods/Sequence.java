package kv.bench.pods;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// Checks the events of a watch of everything. Each revision is one update, so each must come once,
/// in order, and with the previous value. Thread-safe.
final class Sequence {

    private long revision;
    private String fault;

    /// @param revision the watch reports the changes after it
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

    /// Waits for the events up to a revision, and fails unless all were right.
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
