/// The leases of a cluster, as any client can read them. [LeaseReader] lists them with the time
/// that each has left, and reads the keys of one. [LockKeys] recognises the keys of locks and
/// elections.
package kv.client.leases;
