package kv.server.join;

import java.util.List;
import kv.store.schema.MemberRow;

/// `--join-replace`: decides when the entry of a member whose data is lost may be removed.
///
/// @param maxLearners this member's `--max-learners`, assumed to equal that of the cluster
record ReplacementCheck(PeerPortClient peers, int maxLearners) {

    /// @throws JoinObstacle if the entry must stay for now
    void check(ClusterRoster roster, MemberRow lost) {
        // This process still rejects all peers, so any answer comes from another process.
        if (peers.unreachableMembers(List.of(lost)).isEmpty()) {
            throw new JoinObstacle("another process answers at the peer URL of this member",
                    "stop it, or give this member another --name and other peer URLs");
        }
        if (!lost.learner()) {
            requireQuorum(roster.voters().stream().filter(voter -> !voter.equals(lost)).toList());
            requireLearnerSlot(roster.members().stream().filter(MemberRow::learner).toList());
        }
    }

    /// Requires that a quorum of the remaining voters answers. The linearizable member list does
    /// not prove that: the lost member's process may still run, and have been part of the
    /// confirming quorum.
    private void requireQuorum(List<MemberRow> others) {
        List<MemberRow> silent = peers.unreachableMembers(others);
        if (others.size() - silent.size() < ClusterRoster.quorum(others.size())) {
            throw new JoinObstacle("without the lost member there would be no quorum, because these"
                    + " do not answer: " + ClusterRoster.names(silent),
                    "start them; if they are permanently lost, see docs/recovery.md");
        }
    }

    /// Requires a free learner slot, without which the removed voter could not rejoin. Joining
    /// learners are not counted: they free their slots by promotion, and may need this removal for
    /// that.
    private void requireLearnerSlot(List<MemberRow> learners) {
        List<MemberRow> staying = learners.stream().filter(one -> !peers.isJoining(one)).toList();
        if (staying.size() >= maxLearners) {
            throw new JoinObstacle("the lost member could not come back, because --max-learners is "
                    + maxLearners + " and these are learners: " + ClusterRoster.names(staying),
                    "promote or remove one, or raise --max-learners on all members");
        }
    }
}
