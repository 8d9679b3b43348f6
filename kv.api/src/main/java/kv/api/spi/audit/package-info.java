/// Plugins that receive the audit records of a member. An [AuditProvider] creates an [AuditSink].
///
/// Not here: which calls are recorded, and the member's own audit file.
package kv.api.spi.audit;
