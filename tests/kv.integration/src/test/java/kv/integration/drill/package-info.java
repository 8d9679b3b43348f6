/// Seeded drills that move a cluster of real processes from etcd to kvd and back, and from one
/// release of kvd to the next. Start with [DrillIT] and [ClusterDrill], then [DrillStep] (operator
/// actions and failures), [DrillCalls] (what clients do) and [AgreementCheck] (what must hold after
/// each step). [EtcdFault] lists the faults of etcd itself that the drill avoids or tolerates.
///
/// The version of etcd and a seed select the steps:
///
/// 1. **A past under etcd alone:** members join, mostly as learners, are updated and removed; the
///    cluster is restored from a snapshot, and upgraded from the previous minor version if that is
///    given.
/// 2. **The move:** takeovers, returns to etcd, joins by the log and by snapshots, restores,
///    `kill -9`, leader changes, an alarm, and authentication turned on and off.
///
/// During each step a client writes. After it, users with limited rights send random calls of all
/// services to any member. After both, all members must be alive and agree on keys and their
/// revisions, users, roles, logins, leases, alarms and members. No acknowledged write may be
/// missing, and a member without a majority must acknowledge none. Where kvd refuses to run beside
/// a patch level of etcd, the drill requires that refusal.
///
/// A failure prints the steps, the members' last log lines and the command that repeats the seed,
/// and keeps the directories and a log of all calls. Timing is not seeded, so a race may need
/// several runs.
///
/// [JoinDrillIT] takes the steps of [JoinSteps], in which members add and replace themselves.
package kv.integration.drill;
