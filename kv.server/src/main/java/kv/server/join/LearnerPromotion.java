package kv.server.join;

import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import kv.member.cluster.version.MemberRoom;
import kv.member.cluster.version.ReportedProgram.Capacity;
import kv.store.schema.MemberRow;

/// Requests the promotion of the local learner, once it has caught up and has room for the data,
/// the leader has reached it, another voter does not endanger the quorum, and no voter's peer URL
/// leads to another cluster.
///
/// @param reachedBy whether the member with an id has reached this one at its advertised URL
record LearnerPromotion(Learner self, MemberApi cluster, PeerPortClient peers,
        LongPredicate reachedBy) {

    static final String ROOM_ADVICE = "raise that setting, and restart this member";
    static final String PEER_URL_ADVICE = "check --listen-peer-urls, the network and the peer"
            + " certificates; if the URL is wrong, remove this member, delete its data and correct"
            + " --initial-advertise-peer-urls";

    /// The state of the local member on which its promotion depends.
    interface Learner {

        long id();

        long clusterId();

        long appliedIndex();

        MemberRoom room();

        /// Whether the member serves clients, and has just applied all that the leader had
        /// committed.
        boolean caughtUp();

        /// Whether the member serves clients and knows that it is a voter.
        boolean votes();
    }

    /// Runs one round, which requests the promotion if all conditions are met.
    ///
    /// @return whether the member is a voter
    /// @throws JoinObstacle if the step is not possible now
    boolean runRound() {
        if (self.votes()) {
            return true;
        }
        ClusterRoster roster = cluster.list();
        if (roster.clusterId() != self.clusterId() || roster.find(self.id()).isEmpty()) {
            throw new JoinObstacle("the cluster at --join does not have this member",
                    "correct --join; if the member was removed, or the cluster was recovered, move"
                            + " its data directory aside");
        }
        if (!roster.find(self.id()).orElseThrow().learner()) {
            return true;
        }
        if (!self.caughtUp()) {
            throw new JoinObstacle("catching up: entry " + self.appliedIndex() + " of "
                    + roster.commitIndex() + " is applied",
                    "check that the leader reaches the peer URL of this member");
        }
        requireReached(roster);
        requireQuorum(roster.voters());
        requireRoom(roster);
        new VoterUrlCheck(self.clusterId(), self.id(), peers.describeClusters(roster.voters()))
                .requireSameCluster();
        cluster.promote(self.id(), roster);
        return false;
    }

    /// Requires that the leader has reached this member at its peer URL. If an unreachable member
    /// became leader, the others could not forward lease renewals to it.
    private void requireReached(ClusterRoster roster) {
        MemberRow leader = roster.find(roster.leaderId()).orElseThrow(() -> new JoinObstacle(
                "the cluster has no leader", "check that more than half of the voters run"));
        if (!reachedBy.test(leader.id())) {
            throw new JoinObstacle("the leader " + ClusterRoster.names(List.of(leader))
                    + " has not reached"
                    + " this member at " + roster.find(self.id()).orElseThrow().peerUrls(),
                    PEER_URL_ADVICE);
        }
    }

    /// Requires that enough voters answer to form the new quorum without this member, which may
    /// fail right after its promotion. The exception is a cluster's second voter, which every
    /// quorum needs.
    private void requireQuorum(List<MemberRow> voters) {
        List<MemberRow> silent = peers.unreachableMembers(voters);
        int needed = Math.min(voters.size(), ClusterRoster.quorum(voters.size() + 1));
        if (voters.size() - silent.size() < needed) {
            throw new JoinObstacle("another voter would endanger the quorum, because these do not"
                    + " answer: " + ClusterRoster.names(silent),
                    "start them, or remove them if they are lost");
        }
    }

    /// A member of kvd would refuse the request, but etcd knows nothing of a learner's room.
    private void requireRoom(ClusterRoster roster) {
        // etcd reports no memory, and its quota only in the status of the member at --join.
        var etcdRoom = new MemberRoom(new Capacity(0, 0),
                new Capacity(roster.diskUsage().quotaBytes(), roster.diskUsage().usedBytes()));
        List<MemberRoom> rooms = peers.programs(roster.voters()).stream().flatMap(Optional::stream)
                .map(program -> MemberRoom.of(program).orElse(etcdRoom)).toList();
        self.room().shortageBeside(rooms).ifPresent(shortage -> {
            throw new JoinObstacle(shortage, ROOM_ADVICE);
        });
    }
}
