/// What happens to a call between its protocol and its service, wherever it comes from.
///
/// Read [ServiceGate] first: one method runs the checks of a call, and one notifies its observers.
/// A [TrackedCall] follows the call from its arrival to its end, with its caller and its timing.
///
/// | Step | |
/// |---|---|
/// | [RequestCleaner] | drops unknown fields, and refuses what members would decode differently |
/// | [CallAuthorizer] | waits for the login, identifies the caller and checks its rights |
/// | [ClientVersionCounter] | counts calls by the version of their client |
/// | [AvailabilityCheck] | refuses what a learner, or a member without a leader, cannot serve |
/// | [DataWithholding] | lists what a member with contradicted data still serves |
/// | `limit` | refuses users and addresses that have used up their limits |
///
/// | Observer | |
/// |---|---|
/// | `audit` | records who has changed what |
/// | [RequestDurationMetrics], [WatchSendMetrics] | etcd's histograms |
/// | [SlowCallLog] | etcd's log of slow calls |
/// | `traffic` | counts what each client asks for |
/// | [CallTrace] | distributed tracing |
///
/// kvd's own calls under `/kvd/` are in `local`. Not here: tokens and passwords
/// (`kv.member.service.auth`), and access to keys, which services and apply check.
///
/// The member's internal calls, and those that a lock or an election makes for an admitted call,
/// skip `AvailabilityCheck`, the limits and the traffic. Only the calls of a protocol's clients are
/// counted by version, and are in the histograms, the slow log and the trace. A stream gets its
/// `TrackedCall` once the member knows its login, and that object applies the limits to its new
/// watchers and its events. A change is recorded in the audit before its response is sent.
///
/// In the log of slow calls, `prefix` is `read-only range ` or `read-only txn ` for a read. The
/// duration of a range includes the round trip for the read index, and that of a transaction does
/// not. A key is cut after 1 KiB, and each list of a transaction after about 4 KiB.
package kv.member.call;
