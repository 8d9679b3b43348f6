/// The limits that an operator sets for a user or an address. They belong to one member and are not
/// in the log, so they can be changed without a quorum.
///
/// [LimitCalls] lists and changes the [RateLimit]s and keeps them in the [LimitFile].
/// [ClientLimits] applies them to calls, with a [LimitAllowance] for each.
///
/// A few costly calls pass beside each limit: 10 `Alarm` calls a second, 10 logins of each user in
/// five seconds, and as many wrong passwords for kvd's own calls. Further ones count like any call.
/// Logins with other names, such as `oidc`, count as those of one user.
///
/// Connections that renew leases have another 10 logins for each user, so they get a new token
/// during a flood of logins. A holder competes with a flood of its own user and address only if it
/// must connect anew, or if the flood's connections renew leases too, as a proxy's do.
package kv.member.call.limit;
