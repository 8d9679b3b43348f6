/// The load of a Kubernetes cluster: renewed node leases, changed objects and events, with watches,
/// lists and compactions.
///
/// [KubeLoad] schedules the writes, and sends them to a [KubeObjectStore]. [ApiServerStore]
/// implements that store with a real [ApiServerProcess]. A [WriteEventMatcher] checks that the
/// watches report every acknowledged write.
package kv.bench.kube;
