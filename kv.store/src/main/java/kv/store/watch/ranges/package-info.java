/// The key ranges of watchers, and the search for those that contain a key. A watcher is only a
/// slot here, see [kv.store.column].
///
/// [WatchedKeys] contains the range of every watcher. A [RangeIndex] groups some of the watchers by
/// their ranges, and finds the ranges of a key in a hash table and an [IntervalTree].
package kv.store.watch.ranges;
