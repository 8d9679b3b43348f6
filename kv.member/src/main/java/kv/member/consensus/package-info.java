/// The loops around the Raft core: [RaftLoop] owns the Raft node, and [WalLoop] writes and syncs
/// its log.
///
/// A proposed write takes this path:
///
/// 1. [RaftLoop] takes a batch from the [ProposalQueue], drops what clients have given up, and
///    passes the rest to the node.
/// 2. [LogWrites] holds the resulting log write until it is durable.
/// 3. [WalLoop] appends it to the log and syncs the file (fsync).
/// 4. When a quorum has the entries on disk, [RaftLoop] passes them on to be applied.
///
/// Read [RaftLoop] first, then [LogTail] (the durable log as the node reads it) and
/// [ReadIndexBatches] (linearizable reads). [LogRetention] decides how much of the log is kept for
/// members that are behind. [RaftEvent] is the input from other packages, [RaftOutputs] the output
/// to them; [RaftView] is for all threads.
///
/// Not here: the algorithm (kv.raft), what entries mean (kv.member.consensus.apply), and the
/// network.
package kv.member.consensus;
