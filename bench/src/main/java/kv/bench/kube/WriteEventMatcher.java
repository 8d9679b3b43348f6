package kv.bench.kube;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Matches the acknowledged writes of one kind of object with the events of its watch, by revision.
/// It keeps only the revisions that have no match yet. Thread-safe.
final class WriteEventMatcher {

    private final Set<Long> writesWithoutEvent = new HashSet<>();
    private final Set<Long> eventsWithoutWrite = new HashSet<>();
    private long lastEventRevision;
    private long outOfOrderCount;
    private long failedWriteCount;
    private long conflictCount;

    synchronized void onWriteAcknowledged(long revision) {
        if (!eventsWithoutWrite.remove(revision)) {
            writesWithoutEvent.add(revision);
        }
    }

    synchronized void onWatchEvent(long revision) {
        if (revision <= lastEventRevision) {
            outOfOrderCount++;
        }
        lastEventRevision = revision;
        if (!writesWithoutEvent.remove(revision)) {
            eventsWithoutWrite.add(revision);
        }
        notifyAll();
    }

    /// Counts a failed write, which may or may not have been applied.
    synchronized void onWriteFailure() {
        failedWriteCount++;
    }

    /// Counts a write that found its object at a revision other than the last acknowledged
    /// revision.
    synchronized void onConflict() {
        conflictCount++;
    }

    /// Waits for the events of all acknowledged writes. Fails if an event is missing or out of
    /// order, or if failed writes cannot explain the extra events and conflicts.
    ///
    /// @return whether the outcome of every write is known
    synchronized boolean awaitAndVerify(KubeObjectKind kind, Duration patience)
            throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        while (!writesWithoutEvent.isEmpty() && System.nanoTime() < end) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        if (!writesWithoutEvent.isEmpty() || outOfOrderCount > 0
                || Math.max(eventsWithoutWrite.size(), conflictCount) > failedWriteCount) {
            throw new IllegalStateException(kind + ": " + writesWithoutEvent.size()
                    + " acknowledged writes had no event, "
                    + outOfOrderCount + " events were out of"
                    + " order; " + eventsWithoutWrite.size() + " events without a write and "
                    + conflictCount + " conflicts after " + failedWriteCount
                    + " failed writes; the watch is at revision " + lastEventRevision
                    + ", and lacks " + writesWithoutEvent.stream().sorted().limit(3).toList());
        }
        return failedWriteCount == 0;
    }
}
