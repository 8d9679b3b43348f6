/// The limits that an operator sets for a user or an address. They belong to one member and are not
/// in the log, so they can be changed without a quorum.
///
/// [LimitCalls] lists and changes the [Limit]s and keeps them in the [LimitFile]. [ClientLimits]
/// applies them to calls, with an [Allowance] for each.
package kv.member.call.limit;
