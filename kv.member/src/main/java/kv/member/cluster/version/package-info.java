/// What the other members understand. The oldest member decides what goes into the log, and how it
/// is applied.
///
/// - [EntryFields] is the table of all fields of log entries: from which version of etcd on each is
///   understood, and in which releases it has a [Deviation].
/// - [ApplyRules] are the deviations that the members currently follow. They are replicated state.
/// - [Program] is what a member runs, and [Programs] what all of them run. This is local knowledge:
///   it decides about proposals. Only a member that joins beside etcd applies entries by it, see
///   [kv.member.cluster.StandingRules#assume].
///
/// Read [EntryFields] first.
package kv.member.cluster.version;
