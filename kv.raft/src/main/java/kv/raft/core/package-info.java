/// The Raft algorithm behind [kv.raft.RaftNode].
///
/// Read [Raft] first: the member's term, vote and role, the rules for all roles (Raft §5.1), and
/// how `Ready` is created. Then [Elector], the elections; then the four [Role]s: [Follower],
/// [PreCandidate], [Candidate], [Leader]. [RaftLog] is the complete log: [UnstableLog] after the
/// durable part. [Replicator] is the leader's side of Raft §5.3, [ReadIndexQueue] its linearizable
/// reads, [Uncommitted] its limit for uncommitted data. [PendingOutput] contains the output that
/// was not returned yet, [PendingWrites] the writes that are not yet durable.
///
/// `docs/internals/consensus.md` lists the departures from etcd's Raft, and says why each is safe.
///
/// Not here: what a majority is (`kv.raft.quorum`), the replication progress of followers
/// (`kv.raft.tracker`), how a membership changes (`kv.raft.confchange`). The core has no clock,
/// threads, locks, files, sockets or random numbers of its own.
package kv.raft.core;
