package kv.member.consensus;

import java.util.List;
import kv.raft.model.Payload;

/// Commands that a follower forwards for one term. Only the leader of that term may append them,
/// and nobody passes them on. See "Lost writes are proposed again" in
/// `docs/internals/consensus.md`.
///
/// @param to the leader of the term
/// @param from the follower
/// @param term the term
/// @param commands the contents of the entries; none changes the membership
public record TermProposal(long to, long from, long term, List<Payload> commands) {
}
