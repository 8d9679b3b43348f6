/// The checks and decisions of a restore, whatever its source is.
///
/// Before a restore, [ConfigFileOption] fills omitted flags from a member's configuration file,
/// [RestoredCluster] finds out whether the same restore is already over, and [RestoreSpace] checks
/// the free disk space.
///
/// During a restore, [InvalidRowPolicy] refuses, repairs or keeps invalid rows, and [RepairedRows]
/// shows a state without them. [BumpMarkers] let plugins notice a revision bump, and
/// [LaterAccess] finds the access that an earlier moment would grant again. [RestoreNotices] are
/// printed afterwards.
///
/// Not here: the commands and the steps that write (kv.daemon.backup), and which rows are valid
/// (kv.store.schema).
package kv.daemon.backup.restore;
