/// Seeded drills that move a cluster of real processes from etcd to kvd and back, and from one
/// release of kvd to the next. Start with [DrillIT] and [Drill], then [Step] (what an operator or
/// a bad day does), [Calls] (what clients do) and [Agreement] (what must hold after each step).
/// [EtcdFault] lists the faults of etcd itself that the drill avoids or tolerates.
package kv.integration.drill;
