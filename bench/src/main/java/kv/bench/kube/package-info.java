/// The load of a Kubernetes cluster: renewed node leases, changed objects and events, with watches,
/// lists and compactions.
///
/// [KubeLoad] has the schedule, and writes to an [ObjectStore]. [ApiStore] is one that goes
/// through a real [ApiServer]. A [Ledger] checks that the watches report every acknowledged write.
package kv.bench.kube;
