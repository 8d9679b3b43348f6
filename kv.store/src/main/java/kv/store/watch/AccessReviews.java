package kv.store.watch;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;

/// Runs the reviews of a hub's streams (see [StreamAccess]) in slices, so that a change of users or
/// roles also ends watchers whose keys are quiet. A stream whose rights are unchanged costs one
/// step, however many watchers it has. Confined to the hub's event loop.
final class AccessReviews {

    private static final int STEPS_PER_TURN = 1_000;

    private final WatchFeed feed;
    private final Set<StreamAccess> open = new LinkedHashSet<>();
    private final SequencedSet<StreamAccess> due = new LinkedHashSet<>();
    private long seenUserChanges;

    AccessReviews(WatchFeed feed) {
        this.feed = feed;
    }

    void onOpened(StreamAccess stream) {
        open.add(stream);
    }

    void onClosed(StreamAccess stream) {
        open.remove(stream);
        due.remove(stream);
    }

    void queue(StreamAccess stream) {
        due.add(stream);
    }

    /// Runs one slice.
    ///
    /// @return whether another one should follow at once
    boolean run() {
        long userChanges = feed.userChanges();
        if (due.isEmpty() && userChanges != seenUserChanges) {
            seenUserChanges = userChanges;
            due.addAll(open);
        }
        int steps = 0;
        while (steps < STEPS_PER_TURN && !due.isEmpty()) {
            StreamAccess stream = due.removeFirst();
            steps += 1 + stream.review(STEPS_PER_TURN - steps);
            if (stream.inReview()) {
                due.add(stream);
            }
        }
        return !due.isEmpty() || userChanges != seenUserChanges;
    }
}
