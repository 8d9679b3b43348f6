/// Leases as replicated state: which exist, their granted time, and their keys.
///
/// [Lessor] contains all leases, in the columns of a [LeaseTable]. [Lease] is a copy of one of
/// them. [Attachments] contains the keys of all leases; the lease of a key is in the key index.
/// [LeaseListener] is notified of grants and revocations.
///
/// The remaining time of leases is not part of this state. The leader counts it in kv.member and
/// revokes expired leases through the log, so a lease never ends here by itself. kv.store.schema
/// defines the stored rows, and kv.store.mvcc writes them.
package kv.store.lease;
