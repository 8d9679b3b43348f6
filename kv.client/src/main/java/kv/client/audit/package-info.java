/// Who has changed what. [AuditTrail] reads the audit files of all members, which only root may do.
///
/// Not here: the changes themselves, which are in `kv.client.history`.
package kv.client.audit;
