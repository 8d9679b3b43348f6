/// Records who has changed what. [Audit] turns calls into records, by the rules of [AuditedCalls],
/// [Effect] and [Refusals]. Each sink has a [queue][kv.member.log.OutputQueue]; the included one is
/// [AuditFile].
///
/// A call is recorded by the member that has served it. Nothing here is replicated.
package kv.member.call.audit;
