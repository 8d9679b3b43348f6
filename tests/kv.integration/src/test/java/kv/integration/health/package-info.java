/// Whether kvsh, the console and the alerts agree with what a client meets.
///
/// Read the table in [HealthIT] first. [BadStates] causes each state in a [WatchedCluster].
///
/// Not here: floods and deleted keys (`kv.integration.incident`), and what a sick part costs the
/// clients (`kv.integration.sick`).
package kv.integration.health;
