/// The leases and locks of a cluster, as any client can read them. [LeaseReader] reads the time and
/// the keys of leases, and [LeaseSearch] finds them. [LockKeys] recognises the keys of locks and
/// elections, and [LockSearch] finds their queues.
package kv.client.leases;
