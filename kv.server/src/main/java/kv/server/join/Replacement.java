package kv.server.join;

import java.util.List;
import kv.store.schema.MemberRow;

/// `--join-replace`: decides when the entry of a member whose data is lost may be removed.
///
/// @param maxLearners this member's `--max-learners`, which stands for that of the cluster
record Replacement(PeerPorts peers, int maxLearners) {

    /// @throws Obstacle if the entry must stay for now
    void check(Roster roster, MemberRow lost) {
        // This process turns every peer away, so an answer comes from another.
        if (peers.silent(List.of(lost)).isEmpty()) {
            throw new Obstacle("another process answers at the peer URL of this member",
                    "stop it, or give this member another --name and other peer URLs");
        }
        if (!lost.learner()) {
            requireQuorum(roster.voters().stream().filter(voter -> !voter.equals(lost)).toList());
            requirePlace(roster.members().stream().filter(MemberRow::learner).toList());
        }
    }

    /// The list of members does not prove this: the former process may still run, and have been
    /// part of the quorum that confirmed it.
    private void requireQuorum(List<MemberRow> others) {
        List<MemberRow> silent = peers.silent(others);
        if (others.size() - silent.size() < Roster.quorum(others.size())) {
            throw new Obstacle("without the lost member there would be no quorum, because these"
                    + " do not answer: " + Roster.names(silent),
                    "start them; if they are permanently lost, see docs/recovery.md");
        }
    }

    /// Without a place for a learner, the cluster would stay smaller. A member that joins gives up
    /// its place by itself, and may need this removal for that.
    private void requirePlace(List<MemberRow> learners) {
        List<MemberRow> staying = learners.stream().filter(one -> !peers.joins(one)).toList();
        if (staying.size() >= maxLearners) {
            throw new Obstacle("the lost member could not come back, because --max-learners is "
                    + maxLearners + " and these are learners: " + Roster.names(staying),
                    "promote or remove one, or raise --max-learners on all members");
        }
    }
}
