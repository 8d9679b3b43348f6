/// The page `/locks`: who holds each lock or election, and who waits. Start with [LocksArea]. The
/// queues are read in `kv.client.leases`, and a lease is revoked in `kv.admin.leases`.
package kv.admin.locks;
