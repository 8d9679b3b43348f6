package kv.store.watch.event;

/// Selects the events that a scan of the history must return for a group of watchers. Immutable.
///
/// @param keys the keys of all watchers in the group
/// @param keysWithPrev the keys of the watchers that need the previous key-value pair of each event
/// @param puts whether any watcher receives puts
/// @param deletions whether any watcher receives deletions
public record EventFilter(KeySet keys, KeySet keysWithPrev, boolean puts, boolean deletions) {
}
