/// Measures what grows with the stored data: memory, pauses, restarts and changes of the leader.
///
/// [LargeCommand] runs [KeysTrial], [LeasesTrial], [WatchersTrial] and [ValuesTrial]. They fill
/// their servers with a [BulkLoad]; [Sizes] contains their options.
package kv.bench.large;
