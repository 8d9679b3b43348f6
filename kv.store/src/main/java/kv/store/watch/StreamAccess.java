package kv.store.watch;

import java.util.function.Supplier;

/// Keeps the watchers of one stream within their client's present rights. Confined to the hub's
/// event loop.
///
/// A change of the rights begins a *review*, which visits the watchers in slices. Until it ends,
/// each watcher is also checked before it gets events. A state is published before its events, so
/// that check sees every withdrawal that is older than they are. A watcher that fails a check only
/// falls behind: [CatchUps] checks it again and cancels it, as fast as the client takes responses.
final class StreamAccess {

    private final WatchStream stream;
    private final Supplier<ReadRights> present;
    private ReadRights rights = ReadRights.UNRESTRICTED;
    /// The next watcher that the review visits; null if there is no review.
    private Watcher unreviewed;

    /// @param present returns the rights in the newest published state
    StreamAccess(WatchStream stream, Supplier<ReadRights> present) {
        this.stream = stream;
        this.present = present;
    }

    /// Begins a review if the rights have changed.
    void refresh() {
        ReadRights now = present.get();
        if (now != rights) {
            rights = now;
            unreviewed = stream.watchers().first();
            if (inReview()) {
                stream.hub().queueReview(this);
            }
        }
    }

    boolean inReview() {
        return unreviewed != null;
    }

    /// Whether a watcher that is synced or catches up may get events that were published before
    /// this call.
    boolean mayReceive(Watcher watcher) {
        refresh();
        return !inReview() || rights.mayRead(watcher.interval());
    }

    /// Cancels a watcher that is behind, or ends its stream, if the client has lost the right.
    ///
    /// @return the number of watchers that have ended
    int endIfDenied(Watcher watcher) {
        int ended = endIfLoginEnded();
        if (ended > 0 || rights.mayRead(watcher.interval())) {
            return ended;
        }
        stream.deny(watcher);
        return 1;
    }

    /// Ends the stream if its watchers belong to a login that no longer counts.
    ///
    /// @return the number of watchers that have ended
    int endIfLoginEnded() {
        refresh();
        int ended = rights == ReadRights.LOGIN_ENDED ? stream.size() : 0;
        if (ended > 0) {
            stream.fail(ReadRights.loginEnded());
        }
        return ended;
    }

    /// Continues the review, if one is due.
    ///
    /// @return the number of watchers that it has visited or ended
    int review(int maxWatchers) {
        int count = endIfLoginEnded();
        for (; count < maxWatchers && inReview(); count++) {
            Watcher watcher = unreviewed;
            unreviewed = stream.watchers().after(watcher);
            if (!rights.mayRead(watcher.interval())) {
                stream.hub().suspend(watcher);
            }
        }
        return count;
    }

    /// Called before a watcher leaves the stream.
    void onRemove(Watcher watcher) {
        if (inReview() && unreviewed.slot() == watcher.slot()) {
            unreviewed = stream.watchers().after(watcher);
        }
    }
}
