/// The loops around the Raft core: [RaftLoop] owns the Raft node, and [WalLoop] writes and syncs
/// its log.
///
/// A proposed write takes this path:
///
/// 1. [ProposalFlow] takes a batch from the [ProposalQueue], drops what clients have given up or
///    what would end too late, and passes the rest to the node, or at a follower to the leader.
/// 2. [LogWrites] holds the resulting log write until it is durable.
/// 3. [WalLoop] appends it to the log and syncs the file (fsync).
/// 4. When a quorum has the entries on disk, [RaftLoop] passes them on to be applied.
///
/// Read [RaftLoop] first, then [LogTail] (the durable log as the node reads it) and
/// [ReadIndexBatches] (linearizable reads). [LogRetention] decides how much of the log is kept for
/// members that are behind. [RaftEvent] is the input from other packages, [RaftOutputs] the output
/// to them; [RaftView] is for all threads.
///
/// `docs/internals/consensus.md` lists where this differs from etcd, and why that is safe.
///
/// A proposal waits in the `ProposalQueue` until the Raft core takes it: for a leader, a link to
/// it, the end of a transfer or an earlier change of members. `ProposalFlow.offer` is the one way
/// out, and drops what its client has cancelled or whose deadline has passed. A write that is
/// already on its way to the leader may still take effect.
///
/// In each turn, kvd-raft coalesces the messages to a member: the entries of several batches and
/// the commit index become one append, and many read-index requests one heartbeat. A follower
/// acknowledges entries that are already durable without another sync, and does not respond to an
/// append that only brings a commit index. The leader never holds that index back, because watchers
/// and serializable reads at followers would see the delay.
///
/// A follower forwards commands as a [TermProposal] if its connection to the leader allows that.
/// [WaitingProposals] repeats a client's write that is lost with the leader. [FastFailover] starts
/// an election when the leader's process is gone, and [SlowLeaderDisk] a transfer when its disk is
/// stalled.
///
/// A leader that stops first finishes the calls of its clients and then hands over
/// (`LeadershipHandoff`). Proposals that followers forward meanwhile wait in `HeldProposals`. Among
/// the voters with a current log, the leadership goes to the one that has been connected longest,
/// and to the next one if that fails.
///
/// The log is bounded in memory at each step. A leader sends only a part of its share ahead. A
/// follower stops reading appends while too many are not yet durable. Committed entries that wait
/// for kvd-apply leave memory and are read back from the segments, also at a start.
///
/// At a light load, waking a thread costs more than its work. So Raft's messages change no thread
/// between socket and core, and the disk and apply wake kvd-raft only while it waits for them
/// (`RaftInbox`).
///
/// Not here: the algorithm (kv.raft), what entries mean (kv.member.consensus.apply), and the
/// network.
package kv.member.consensus;
