/// Commands on their way through consensus.
///
/// - [Proposer] checks commands, encodes them and passes them to kvd-raft.
/// - [WindowSize] says how many bytes of large proposals may be under way.
/// - [ProposalCheck] keeps entries out of the log that another member would misread.
/// - [PendingProposal] is a command together with the callback for its result. [ProposalRegistry]
///   finds it when its log entry is applied.
/// - [WriteAdmission] refuses writes in an overload, by their [WritePriority].
/// - [CommandPayload] is the content of a log entry, which kv.raft does not interpret.
/// - [RequestIds] generates etcd's request ids.
/// - [RequestMeters] counts requests and logs slow ones.
///
/// Read [PendingProposal] first.
package kv.member.consensus.command;
