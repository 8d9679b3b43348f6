/// A drill with gray failures, in which members are degraded but not dead. It runs unchanged on kvd
/// and on etcd.
///
/// `SickPartsIT` lists the scenarios (`FaultScenario`). Each gets a new cluster for each program
/// (`ScenarioTrial`), in which m1 leads at first. A `GrayFailure` acts from outside the process,
/// and fails if it cannot show that it took effect. Meanwhile a `TrialClient` at each member
/// writes, watches and holds a lease. What the clients of the healthy members notice is the
/// `FaultCost`; a `CostLimit` limits it, and `EtcdComparison` compares it with etcd's. A
/// `ScenarioResult` has both results.
///
/// Clients start writes at a fixed rate, without waiting for earlier ones. So both programs get the
/// same number, and failed writes measure the length of an outage, not how fast a refusal is.
package kv.integration.sick;
