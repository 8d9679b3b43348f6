/// The revision bump of a restore: [RevisionBump] takes its size from the clock, and [BumpMarkers]
/// let plugins notice it.
///
/// Not here: the rows that raise the revision itself.
package kv.daemon.backup.bump;
