package kv.integration.drill;

import java.io.IOException;
import java.util.List;
import kv.harness.ServerProgram;

/// An operator's action or a failure that happens to the cluster of a [ClusterDrill]. After each
/// step, all members run.
enum DrillStep {

    /// Adds a member that runs etcd.
    JOIN_ETCD {
        @Override
        void take(ClusterDrill drill) throws IOException {
            join(drill, drill.etcd());
        }
    },

    /// Adds a member that runs kvd.
    JOIN_KVD {
        @Override
        void take(ClusterDrill drill) throws IOException {
            join(drill, drill.kvd());
        }
    },

    /// Removes a voter.
    REMOVE {
        @Override
        boolean isPossible(ClusterDrill drill) {
            return drill.cluster.voters().size() > 2;
        }

        @Override
        void take(ClusterDrill drill) throws IOException {
            boolean spare = drill.cluster.members(node -> node.pinsClusterVersion).size() > 1;
            DrilledMember leaving = drill.pickVoter(node -> spare || !node.pinsClusterVersion);
            drill.cluster.remove(leaving, drill.pickVoter(node -> node != leaving));
        }
    },

    /// Moves a member to another peer URL.
    UPDATE {
        @Override
        void take(ClusterDrill drill) throws IOException {
            DrilledMember node = drill.anyVoter();
            drill.cluster.updatePeerUrl(node, drill.anyVoter());
            drill.stop(node);
            drill.cluster.start(node);
        }
    },

    /// Adds a learner with a wrong peer URL and corrects that. Before the learner starts, a member
    /// is restarted as kvd.
    UPDATE_LEARNER {
        @Override
        void take(ClusterDrill drill) throws IOException {
            DrilledMember learner = drill.cluster.add(drill.etcd(), true, drill.anyVoter());
            drill.cluster.updatePeerUrl(learner, drill.anyVoter());
            drill.sendCalls();
            DrilledMember node = drill.anyVoter();
            drill.stop(node);
            drill.start(node, drill.kvd());
            drill.cluster.awaitServing();
            drill.cluster.start(learner);
            drill.checkAgreement();
            if (EtcdFault.UPDATED_LEARNER_LISTED_AS_VOTER.affects(drill.etcd())) {
                drill.cluster.remove(learner, drill.anyVoter());
            } else {
                drill.cluster.promote(learner, drill.anyVoter());
            }
        }
    },

    /// Replaces the cluster with one that is restored from a snapshot of any member. Once the move
    /// has begun, one of the new members may be a kvd, except where kvd refuses that.
    RESTORE {
        @Override
        void take(ClusterDrill drill) throws IOException {
            boolean mixed = drill.hasMoveStarted() && !drill.etcd().isEtcdBefore("3.5.0")
                    && !(drill.cluster.client.authEnabled()
                            && EtcdFault.checksFewerRights(drill.etcd()));
            drill.restore(List.of(drill.etcd(), mixed ? drill.kvd() : drill.etcd()));
        }
    },

    /// Restores a snapshot as a single kvd, which goes back to etcd and gets a second member.
    RESTORE_AND_RETURN {
        @Override
        void take(ClusterDrill drill) throws IOException {
            drill.restore(List.of(drill.kvd()));
            drill.sendCalls();
            RETURN.take(drill);
            drill.checkAgreement();
            JOIN_ETCD.take(drill);
        }
    },

    /// Updates all members from the previous minor version of etcd, one after the other.
    UPGRADE {
        @Override
        void take(ClusterDrill drill) throws IOException {
            drill.upgradeEtcd();
            for (DrilledMember node : drill.cluster.members()) {
                drill.cluster.stop(node, false);
                node.become(drill.etcd());
                drill.cluster.start(node);
                drill.cluster.awaitServing();
            }
        }
    },

    /// Starts kvd on the directory of an etcd member.
    TAKEOVER {
        @Override
        boolean isPossible(ClusterDrill drill) {
            return !drill.cluster.members(node -> !node.isKvd()).isEmpty();
        }

        @Override
        void take(ClusterDrill drill) throws IOException {
            DrilledMember node = drill.pickVoter(candidate -> !candidate.isKvd());
            drill.stop(node);
            drill.start(node, drill.kvd());
        }
    },

    /// Lets a kvd member go back to etcd.
    RETURN {
        @Override
        boolean isPossible(ClusterDrill drill) {
            return hasKvd(drill);
        }

        @Override
        void take(ClusterDrill drill) throws IOException {
            DrilledMember node = drill.pickVoter(DrilledMember::isKvd);
            drill.stop(node);
            drill.cluster.migrate(node, drill.etcd(), !drill.oneIn(3));
            drill.cluster.start(node);
        }
    },

    /// Kills a member, which misses calls if the others are a majority.
    KILL {
        @Override
        boolean isPossible(ClusterDrill drill) {
            return hasKvd(drill);
        }

        @Override
        void take(ClusterDrill drill) throws IOException {
            DrilledMember node = drill.oneIn(3)
                    ? drill.anyVoter() : drill.pickVoter(DrilledMember::isKvd);
            drill.cluster.stop(node, true);
            if (drill.cluster.voters().size() > 1) {
                drill.cluster.awaitServing();
                drill.sendCalls();
            }
            drill.cluster.start(node);
        }
    },

    /// Kills all members and starts one kvd, which must acknowledge nothing without the others.
    MINORITY {
        @Override
        boolean isPossible(ClusterDrill drill) {
            return hasKvd(drill);
        }

        @Override
        void take(ClusterDrill drill) throws IOException {
            DrilledMember alone = drill.pickVoter(DrilledMember::isKvd);
            boolean restarted = !drill.oneIn(3);
            List<DrilledMember> killed = drill.cluster.members(node -> restarted || node != alone);
            for (DrilledMember node : killed) {
                drill.cluster.stop(node, true);
            }
            if (restarted) {
                drill.cluster.start(alone);
            }
            drill.requireNoAcknowledgement(alone);
            for (DrilledMember node : drill.cluster.members(node -> !node.started)) {
                drill.cluster.start(node);
            }
        }
    },

    /// Transfers the leadership to a kvd member, or from that member to another voter if it leads
    /// already.
    MOVE_LEADER {
        @Override
        boolean isPossible(ClusterDrill drill) {
            return hasKvd(drill);
        }

        @Override
        void take(ClusterDrill drill) throws IOException {
            DrilledMember leader = drill.cluster.leader();
            DrilledMember kvd = drill.pickVoter(DrilledMember::isKvd);
            DrilledMember other = drill.pickVoter(node -> node != kvd);
            drill.cluster.moveLeader(leader == kvd ? other : kvd);
        }
    },

    /// Raises the alarm `NOSPACE` for the time of some calls.
    ALARM {
        @Override
        boolean isPossible(ClusterDrill drill) {
            return hasKvd(drill);
        }

        @Override
        void take(ClusterDrill drill) throws IOException {
            drill.calls.setNoSpaceAlarm(true);
            drill.sendCalls();
            drill.calls.setNoSpaceAlarm(false);
            drill.sendCalls();
        }
    },

    /// Turns authentication on, or off if it is on.
    SWITCH_USERS {
        @Override
        void take(ClusterDrill drill) throws IOException {
            drill.toggleAuth();
        }
    };

    boolean isPossible(ClusterDrill drill) {
        return true;
    }

    abstract void take(ClusterDrill drill) throws IOException;

    private static boolean hasKvd(ClusterDrill drill) {
        return !drill.cluster.members(DrilledMember::isKvd).isEmpty();
    }

    /// Adds and starts a member, in most cases as a learner. A single voter gets only learners,
    /// because a new voter would cost it its majority.
    private static void join(ClusterDrill drill, ServerProgram program) throws IOException {
        boolean learner = !drill.oneIn(4) || drill.cluster.voters().size() == 1;
        DrilledMember node = drill.cluster.add(program, learner, drill.anyVoter());
        drill.start(node, program);
        drill.cluster.awaitServing();
        drill.cluster.journal.logStep("  " + node + " has joined by "
                + (node.process.metric("etcd_network_snapshot_receive_success") > 0
                        ? "a snapshot" : "the log"));
        if (learner) {
            drill.cluster.promote(node, drill.anyVoter());
        }
    }
}
