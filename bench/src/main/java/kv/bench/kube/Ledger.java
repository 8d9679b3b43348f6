package kv.bench.kube;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Matches the acknowledged writes of one kind with the events of its watch, by their revisions. It
/// keeps only what has no match yet. Thread-safe.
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

    /// Counts a write that may or may not have happened.
    synchronized void failed() {
        failed++;
    }

    /// Counts an object that had another revision than its last acknowledged one.
    synchronized void conflict() {
        conflicts++;
    }

    /// Waits for the remaining events, and fails unless everything matches.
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
