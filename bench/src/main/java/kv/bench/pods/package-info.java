/// The load of a Kubernetes cluster with 5,000 nodes and large pods, and the commands that send it.
///
/// [PodLoad] fills a cluster, compacts and lists it, and runs the [Writers] and each [CacheWatch].
/// The [Inventory] knows what the cluster must contain. The load shares the CPU cores with the
/// servers, so all its [Connections] have one thread, and a [Skim] leaves out the values of a
/// response. A [Stage] lets filled clusters take turns.
package kv.bench.pods;
