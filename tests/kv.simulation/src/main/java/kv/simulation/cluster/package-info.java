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
/// The rules are in the package `checker`, time and network in `world`. The package `member`
/// crashes a single member at every disk write.
package kv.simulation.cluster;
