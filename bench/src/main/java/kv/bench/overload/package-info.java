/// Measures what a cluster delivers when its clients ask for more than it can do.
///
/// [OverloadCommand] runs an [OverloadTrial] for each [CostlyLoad] and server. [DeadlineClient]
/// sends the requests, and [Attempts] counts how they have ended.
package kv.bench.overload;
