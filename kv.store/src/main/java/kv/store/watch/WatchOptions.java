package kv.store.watch;

import kv.store.range.Interval;

/// The options of a watcher, as requested by its client.
///
/// @param interval the keys
/// @param startRevision the first revision to receive, 0 for the next one
/// @param puts whether it receives puts
/// @param deletions whether it receives deletions
/// @param prevKv whether events include the previous pair
/// @param progress whether it receives periodic progress notifications
/// @param fragment whether a large response may be split into fragments
/// @param reports whether it receives progress notifications at compactions and at a stop
public record WatchOptions(Interval interval, long startRevision, boolean puts,
        boolean deletions, boolean prevKv, boolean progress, boolean fragment, boolean reports) {

    /// Creates the options of a watcher that receives all progress notifications, or none.
    public WatchOptions(Interval interval, long startRevision, boolean puts,
            boolean deletions, boolean prevKv, boolean progress, boolean fragment) {
        this(interval, startRevision, puts, deletions, prevKv, progress, fragment, progress);
    }
}
