/// The checks and decisions of a restore, whatever its source is.
///
/// Before a restore, [ConfigFileOption] fills omitted flags from a member's configuration file,
/// [RestoredCluster] finds out whether the same restore is already over, and [RestoreSpace] checks
/// the free disk space.
///
/// During a restore, [InvalidRowPolicy] refuses, repairs or keeps invalid rows, and [RepairedRows]
/// shows a state without them. [RevisionBump] takes the size of the revision bump from the clock,
/// and [BumpMarkers] let plugins notice the bump.
///
/// Not here: the commands and the steps that write (kv.daemon.backup), and which rows are valid
/// (kv.store.schema).
package kv.daemon.backup.restore;
