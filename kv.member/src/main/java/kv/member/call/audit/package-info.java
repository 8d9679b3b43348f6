/// Records who has changed what. [AuditRecorder] turns calls into records, by the rules of
/// [AuditedCalls], [CallEffect] and [RefusalRecordLimiter]. Each sink has a
/// [queue][kv.member.log.OutputQueue]; the included one is [AuditFile].
///
/// A call is recorded by the member that has served it. Nothing here is replicated.
///
/// Failed calls have three allowances, each 1 % of `--audit-max-megabytes` an hour: for timeouts,
/// for other calls of users, and for other calls without a login. Beyond that, neither the file nor
/// a plugin gets their records, and within ten seconds a record of the call `audit/Omitted` has
/// their number.
package kv.member.call.audit;
