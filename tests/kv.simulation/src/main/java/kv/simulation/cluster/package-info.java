/// Simulated clusters of three, five or seven members. They run the production loops, log and store
/// on a faulty network and faulty disks, while clients send requests.
///
/// Start with [Simulation] (a complete run), then [Machine] (one member and its environment),
/// [SimulatedThread] (a simulated thread) and [FaultInjector] (fault injection, with
/// [LogCorruption] for corrupt logs and [MachineClock] for clock errors). The clients are
/// [KeyClient], [LeaseClient], [WatchClient] and [Administrator]. [Main] is the command line. A
/// planted bug ([PlantedBug][kv.simulation.plant.PlantedBug]) shows that the checkers detect it.
/// [DisasterSimulation] is a run of several clusters with one backup.
///
/// The seed selects the faults:
///
/// - **Machines** lose power, alone, during a write or all at once, and lose unsynced data. Writes
///   are torn. Machines, disks and single threads stall. Large entries and slow syncs hold a thread
///   round after round, also the shared one of a sole voter.
/// - **Network:** it is partitioned, also in one direction or into a ring; it loses, repeats,
///   delays and reorders messages.
/// - **Leaders** are asked to transfer leadership, or crash, some right after their election.
/// - **Members** are replaced, with or without learners, also in clusters that began with a
///   restored snapshot. Logs are truncated early, so members that were down need snapshots.
/// - **A past:** the log begins with entries that an older etcd has applied differently from 3.7.1.
///   It is never truncated, and a member joins late.
/// - **Clocks** run up to a fifth faster or slower than others, and the date jumps.
/// - **Damage:** a bit flips in the log of a stopped member. It must refuse to start with a clear
///   message, and is replaced.
///
/// Meanwhile clients put, get and delete keys, run transactions, compact, hold leases and watch.
/// They switch between members, and one soon gives up its requests. Three contend for a lock and
/// an election, give up and ask again ([LockClient]). With every fifth seed, authentication is
/// turned on and off, and the users and permissions change while requests are in the log. With
/// every sixth, the members have little memory, which a client fills, empties and compacts again
/// and again.
///
/// The rules are in the package `checker`, time and network in `world`. The package `member`
/// crashes a single member at every disk write.
package kv.simulation.cluster;
