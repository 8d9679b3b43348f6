/// Clients that are independent of kvd, and checks of the responses. [Replay] repeats recorded
/// requests to a real etcd, and [RandomRequests] generates requests. [Differences] compares
/// responses, and [History] checks those of concurrent clients.
package kv.integration.wire;
