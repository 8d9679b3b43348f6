/// Assembles one cluster member from its parts:
///
/// - [Member] opens the state and creates the loops ([MemberLoops]), the services
///   ([MemberServices]) and the periodic tasks.
/// - [ThreadedMember] runs the loops on threads. A simulation runs the loops of a [Member] on a
///   single thread instead.
/// - [RunningMember] is what the server and its HTTP handlers see of it.
///
/// Read [MemberLoops] first: its diagram shows the path of a write. Further packages, by topic:
///
/// | Topic | Package |
/// |---|---|
/// | requests of clients | `service`; who may make them: `auth` |
/// | who calls, and how much | `call`, `traffic`, `audit`; kvd's own calls: `local` |
/// | a write on its way | `command`, `consensus`, `apply` |
/// | leases and their expiry | `lease` |
/// | membership, and messages to other members | `cluster`, `peer` |
/// | the data directory, and snapshots of it | `storage`, `snapshot` |
/// | the state of a stopped member, for the tools | `stopped` |
/// | compactions and checks for corruption | `upkeep` |
/// | what all of them use | `config`, `loop`, `log` |
package kv.member;
