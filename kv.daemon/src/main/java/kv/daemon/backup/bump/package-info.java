/// Lets plugins notice that a restore has bumped the revision: [BumpMarkers].
///
/// Not here: the size of the bump, and the rows that raise the revision itself.
package kv.daemon.backup.bump;
