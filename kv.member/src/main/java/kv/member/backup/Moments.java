package kv.member.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kv.member.backup.archive.Moment;

/// The restorable points in time that the leader has recorded but not yet stored in the backup.
/// During a long outage they are thinned out, so that their number is bounded. Confined to the
/// writer's loop.
final class Moments {

    /// The usual time between two moments, and so the precision of a restore to a time.
    static final long STEP_MS = 100;
    static final int MAX_COUNT = 4096;

    /// If the apply time of entries is known to within this span, they count as applied at the time
    /// of their moment.
    private static final long PRECISION_MS = 1000;

    private List<Moment> noted = new ArrayList<>();
    private long stepMs = STEP_MS;
    private long oldestIndex = Long.MAX_VALUE;
    private long newestIndex;
    /// The time of the last call of [#note]; 0 before the first.
    private long lookedMs;

    /// Records a moment, unless its index is already known. Thinning never drops the newest moment.
    void note(Moment seen) {
        Moment moment = since(lookedMs, seen);
        lookedMs = seen.timeMs();
        if (moment.index() <= newestIndex) {
            return;
        }
        oldestIndex = Math.min(oldestIndex, moment.index());
        newestIndex = moment.index();
        int size = noted.size();
        if (size > 1 && noted.getLast().timeMs() - noted.get(size - 2).timeMs() < stepMs
                && moment.timeMs() - noted.getLast().timeMs() < 2 * stepMs) {
            moment = since(noted.removeLast().sinceMs(), moment);
        } else if (size == MAX_COUNT) {
            noted = new ArrayList<>(IntStream.range(0, size / 2)
                    .mapToObj(i -> since(noted.get(2 * i).sinceMs(), noted.get(2 * i + 1)))
                    .toList());
            stepMs *= 2;
        }
        noted.add(moment);
    }

    private static Moment since(long sinceMs, Moment moment) {
        return new Moment(moment.index(), moment.revision(), moment.timeMs(), sinceMs);
    }

    long newestIndex() {
        return newestIndex;
    }

    /// Returns a stored moment and the pending ones after it, up to an index. Their times never
    /// decrease, even if the stored one is from another member's clock.
    List<Moment> between(Moment stored, long lastIndex) {
        List<Moment> found = new ArrayList<>(List.of(stored));
        for (Moment moment : noted) {
            if (moment.index() > stored.index() && moment.index() <= lastIndex) {
                long timeMs = Math.max(moment.timeMs(), found.getLast().timeMs());
                long sinceMs = Math.max(moment.sinceMs(), found.getLast().timeMs());
                found.add(new Moment(moment.index(), moment.revision(), timeMs,
                        timeMs - sinceMs > PRECISION_MS ? sinceMs : timeMs));
            }
        }
        return found;
    }

    /// The time up to which a stored moment was the newest one, as far as this member has seen.
    long currentUntilMs(Moment stored) {
        boolean seen = stored.index() >= oldestIndex && !noted.isEmpty();
        return seen ? Math.max(stored.timeMs(), noted.getFirst().timeMs() - stepMs)
                : stored.timeMs();
    }

    void forgetUpTo(long index) {
        noted.removeIf(moment -> moment.index() <= index);
        if (noted.size() < MAX_COUNT / 4) {
            stepMs = STEP_MS;
        }
    }
}
