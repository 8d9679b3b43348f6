package kv.member.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kv.member.backup.archive.BackupMoment;

/// The restorable points in time that the writer has recorded but not yet stored in the backup.
/// During a long outage they are thinned out, so that their number is bounded. Confined to the
/// writer's loop.
final class PendingMoments {

    /// The usual time between two moments, and so the precision of a restore to a time.
    static final long STEP_MS = 100;
    static final int MAX_COUNT = 4096;

    /// If the apply time of entries is known to within this span, they count as applied at the time
    /// of their moment.
    private static final long PRECISION_MS = 1000;

    private List<BackupMoment> pending = new ArrayList<>();
    private long stepMs = STEP_MS;
    private long oldestIndex = Long.MAX_VALUE;
    private long newestIndex;
    private long completeUntilMs;

    /// Records a moment, unless its index is already known. Thinning never drops the newest moment.
    ///
    /// @param completeMs the state of the moment has all writes up to this time
    void add(BackupMoment seen, long completeMs) {
        BackupMoment moment = withSinceMs(completeUntilMs, seen);
        completeUntilMs = completeMs;
        if (moment.index() <= newestIndex) {
            return;
        }
        oldestIndex = Math.min(oldestIndex, moment.index());
        newestIndex = moment.index();
        int size = pending.size();
        if (size > 1 && pending.getLast().timeMs() - pending.get(size - 2).timeMs() < stepMs
                && moment.timeMs() - pending.getLast().timeMs() < 2 * stepMs) {
            moment = withSinceMs(pending.removeLast().appliedSinceMs(), moment);
        } else if (size == MAX_COUNT) {
            pending = new ArrayList<>(IntStream.range(0, size / 2)
                    .mapToObj(i -> withSinceMs(pending.get(2 * i).appliedSinceMs(),
                            pending.get(2 * i + 1)))
                    .toList());
            stepMs *= 2;
        }
        pending.add(moment);
    }

    private static BackupMoment withSinceMs(long sinceMs, BackupMoment moment) {
        return new BackupMoment(moment.index(), moment.revision(), moment.timeMs(), sinceMs);
    }

    /// The time up to which the newest moment has all writes; 0 before the first moment.
    long completeUntilMs() {
        return completeUntilMs;
    }

    /// Whether a moment's entries may have been committed long before this member applied them.
    private static boolean isLate(BackupMoment moment) {
        return moment.appliedSinceMs() > 0
                && moment.timeMs() - moment.appliedSinceMs() > PRECISION_MS;
    }

    long newestIndex() {
        return newestIndex;
    }

    /// Returns a stored moment and the pending ones after it, up to an index. Their times never
    /// decrease, even if the stored one is from another member's clock.
    List<BackupMoment> between(BackupMoment stored, long lastIndex) {
        List<BackupMoment> found = new ArrayList<>(List.of(stored));
        for (BackupMoment moment : pending) {
            if (moment.index() > stored.index() && moment.index() <= lastIndex) {
                long timeMs = Math.max(moment.timeMs(), found.getLast().timeMs());
                long sinceMs = Math.max(moment.appliedSinceMs(), found.getLast().timeMs());
                found.add(new BackupMoment(moment.index(), moment.revision(), timeMs,
                        timeMs - sinceMs > PRECISION_MS || isLate(moment) ? sinceMs : timeMs));
            }
        }
        return found;
    }

    /// The time up to which a stored moment was the newest one, as far as this member has seen.
    long currentUntilMs(BackupMoment stored) {
        if (stored.index() < oldestIndex || pending.isEmpty()) {
            return stored.timeMs();
        }
        BackupMoment next = pending.getFirst();
        return Math.max(stored.timeMs(),
                isLate(next) ? next.appliedSinceMs() : next.timeMs() - stepMs);
    }

    void forgetUpTo(long index) {
        pending.removeIf(moment -> moment.index() <= index);
        if (pending.size() < MAX_COUNT / 4) {
            stepMs = STEP_MS;
        }
    }
}
