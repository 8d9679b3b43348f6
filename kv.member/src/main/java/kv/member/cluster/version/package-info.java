/// What the other members understand. The oldest member decides what goes into the log, and how it
/// is applied.
///
/// - [EtcdVersions] are the versions of etcd that kvd knows; it refuses a [NewerVersion].
/// - [EntryFields] is the table of all fields of log entries: from which version of etcd on each is
///   understood, and in which releases it has an [ApplyDeviation].
/// - [ApplyRules] are the deviations that the members currently follow. They are replicated state.
/// - [ReportedProgram] is what a member runs, and [ReportedPrograms] what all of them run. This is
///   local knowledge: it decides about proposals. Only a member that joins beside etcd applies
///   entries by it, see [kv.member.cluster.ActiveApplyRules#assume].
///
/// Read [EntryFields] first.
///
/// Every proposal is checked against the table, as for etcd 3.4 until the oldest member is known.
/// Below 3.6, a member's attributes and the cluster version are written in the v2 and the v3 form
/// at once, because neither is read by all versions.
///
/// The rules of apply are those of the cluster version, until an entry sets others. Each kvd member
/// asks the others for their release and level every four seconds, and proposes that entry if the
/// etcd members need it. To etcd it is an empty lease checkpoint.
///
/// The log does not say by which rules etcd has applied the entries before that one. So
/// `ActiveApplyRules` stores the index at which the member got its rules, by an entry or a
/// takeover, and the Raft core does not see the log up to there: a member that needs those entries
/// gets a snapshot. A cluster that has only had kvd members of level 1 at version 3.7 has no such
/// index.
///
/// State that comes from etcd begins with these rules:
///
/// - A directory that is taken over: the last rules in its log; otherwise those in its database, or
///   of the cluster version.
/// - Entries from an etcd leader, at a new member: the rules of the etcd members' present releases,
///   until the log sets rules or the member has caught up.
/// - A snapshot of an etcd leader: the rules in it, if a kvd leader has once sent it any; otherwise
///   the member's own.
///
/// At each start a member proposes its rules unless they are those of the cluster version, so none
/// keeps an assumption to itself. The running members do not move their index for such a
/// repetition.
///
/// A new kind of entry or rule of apply is used only when all members have responded with its
/// level. Level 1 is an exception: it is used at once, unless a member has responded with level 0.
/// Otherwise one member that is down would make kvd differ from etcd. Level 0 applies entries as
/// etcd 3.7.1 does, at every cluster version, and so do later releases beside it and when they
/// replay its log.
///
/// These rules may be wrong for entries from the time of etcd:
///
/// - At cluster version 3.4, a joining member applies them as 3.4.23. Otherwise it follows the
///   present release of its peers, but 3.7.1 after a restart that comes before it has stored that
///   assumption, and after any restart with the engine `heap`.
/// - In the seconds after a change of etcd's release, a takeover, or a snapshot of an etcd leader,
///   a member follows the last rules that it knows, or those of the cluster version. After a
///   takeover, this includes the entries that etcd had not yet stored.
package kv.member.cluster.version;
