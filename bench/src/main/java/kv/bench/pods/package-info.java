/// The load of a Kubernetes cluster with 5,000 nodes and large pods, and the commands that send it.
///
/// [PodLoad] fills a cluster, compacts and lists it, and runs the [UpdateSender] and each
/// [ApiServerWatch]. The [ObjectInventory] knows what the cluster must contain. The load shares the
/// CPU cores with the servers, so all its [ApiServerConnections] use one thread, and
/// [ValueSkippingParser] skips the values in responses. A [TestbedSwitcher] runs one filled cluster
/// at a time. [ColdTrial] reads such objects from one member, with and without the page cache.
/// [CapacityTrial] takes a much larger cluster through failures, a backup and a restore.
package kv.bench.pods;
