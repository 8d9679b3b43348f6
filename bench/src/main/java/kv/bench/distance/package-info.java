/// Measures a cluster whose links and disks are slow.
///
/// [DistanceCommand] runs a [DistanceTrial] for each [Spread], with a [DelayRelay] on each link,
/// and a [SlowVolumeTrial]. [ClosedLoop] times their requests.
package kv.bench.distance;
