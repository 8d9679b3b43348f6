/// What happens to a call between its protocol and its service, whatever its entrance.
///
/// Read [Gate] first: one method lists the steps of a call, and one its observers. A
/// [TrackedCall] follows it from its arrival to its end, with its caller and its one clock.
///
/// | Step | |
/// |---|---|
/// | [Access] | waits for the login, identifies the caller and checks its rights |
/// | [ClientVersions] | counts calls by the version of their client |
/// | [Availability] | refuses what a learner or a member without a leader cannot serve |
/// | `limit` | refuses users and addresses that have used up their limits |
///
/// | Observer | |
/// |---|---|
/// | `audit` | records who has changed what |
/// | [RequestTimes], [WatchTimes], [SlowLog] | etcd's histograms, and its log of slow calls |
/// | `traffic` | counts what each client asks for |
/// | [Trace] | distributed tracing |
///
/// kvd's own calls under `/kvd/` are in `local`. Not here: tokens and passwords
/// (`kv.member.service.auth`), and access to keys, which services and apply check.
package kv.member.call;
