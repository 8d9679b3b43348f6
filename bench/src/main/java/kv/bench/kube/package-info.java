/// The load of a Kubernetes cluster: renewed node leases, changed objects and events, with watches,
/// lists and compactions.
///
/// [KubeLoad] schedules the writes, and sends them to a [ObjectStore]. [ApiStore] implements that
/// store with a real [ApiServer]. A [Ledger] checks that the watches report every acknowledged
/// write.
package kv.bench.kube;
