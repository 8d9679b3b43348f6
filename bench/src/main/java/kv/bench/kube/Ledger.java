package kv.bench.kube;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Matches the acknowledged writes of one kind of object with the events of its watch, by revision.
/// It keeps only the revisions that have no match yet. Thread-safe.
final class Ledger {

    private final Set<Long> onlyAcknowledged = new HashSet<>();
    private final Set<Long> onlySeen = new HashSet<>();
    private long lastSeen;
    private long disordered;
    private long failed;
    private long conflicts;

    synchronized void acknowledged(long revision) {
        if (!onlySeen.remove(revision)) {
            onlyAcknowledged.add(revision);
        }
    }

    synchronized void seen(long revision) {
        if (revision <= lastSeen) {
            disordered++;
        }
        lastSeen = revision;
        if (!onlyAcknowledged.remove(revision)) {
            onlySeen.add(revision);
        }
        notifyAll();
    }

    /// Counts a failed write, which may or may not have been applied.
    synchronized void failed() {
        failed++;
    }

    /// Counts a write that found its object at a revision other than the last acknowledged
    /// revision.
    synchronized void conflict() {
        conflicts++;
    }

    /// Waits for the events of all acknowledged writes. Fails if an event is missing or out of
    /// order, or if failed writes cannot explain the extra events and conflicts.
    ///
    /// @return whether the outcome of every write is known
    synchronized boolean settle(Kind kind, Duration patience) throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        while (!onlyAcknowledged.isEmpty() && System.nanoTime() < end) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        if (!onlyAcknowledged.isEmpty() || disordered > 0
                || Math.max(onlySeen.size(), conflicts) > failed) {
            throw new IllegalStateException(kind + ": " + onlyAcknowledged.size()
                    + " acknowledged writes had no event, " + disordered + " events were out of"
                    + " order; " + onlySeen.size() + " events without a write and " + conflicts
                    + " conflicts after " + failed + " failed writes; the watch is at revision "
                    + lastSeen + ", and lacks " + onlyAcknowledged.stream().sorted().limit(3)
                            .toList());
        }
        return failed == 0;
    }
}
