/// Implements etcd's services on top of the loops. Read [ReplicatedKv] first:
///
/// - A write is checked and becomes a [kv.member.consensus.command.PendingProposal]. The response
///   is sent when it has been applied.
/// - A linearizable read waits in [Reads] for the read index and is then served from the published
///   view.
/// - Both wait in [ResponseMemory] before they read the rows of a large response.
///
/// The other services follow the same pattern. [Headers] creates the header of each response.
/// Nothing in this package changes the replicated state; only kv.member.consensus.apply does.
package kv.member.service;
