/// This member's record of what has happened in the cluster. Read [EventRecorder] first.
///
/// No loop reports to the recorder. Its own thread polls what the loops publish, so it costs a
/// request nothing, and also sees a loop that hangs. [EventPoller], [ClusterChangePoller] and
/// [ClusterFaultPoller] turn differences into events, and [EventLog] keeps them. On the same
/// thread, [HangWarning] logs a disk or a backup target that hangs. A simulation runs none of this.
///
/// Not here: the merging of the members' records, and their sentences (`kv.client.events`).
package kv.member.events;
