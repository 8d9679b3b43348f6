/// Who has changed what: the audit files of all members, as one [AuditTrail]. Only for root.
package kv.client.audit;
