package kv.integration.drill;

import java.io.IOException;
import java.util.List;
import kv.harness.Program;

/// An operator's action or a failure that happens to the cluster of a [Drill]. After each step, all
/// members run.
enum Step {

    /// Adds a member that runs etcd.
    JOIN_ETCD {
        @Override
        void take(Drill drill) throws IOException {
            join(drill, drill.etcd());
        }
    },

    /// Adds a member that runs kvd.
    JOIN_KVD {
        @Override
        void take(Drill drill) throws IOException {
            join(drill, drill.kvd());
        }
    },

    /// Removes a voter.
    REMOVE {
        @Override
        boolean possible(Drill drill) {
            return drill.cluster.voters().size() > 2;
        }

        @Override
        void take(Drill drill) throws IOException {
            boolean spare = drill.cluster.members(node -> node.holdsVersion).size() > 1;
            Node leaving = drill.pick(node -> spare || !node.holdsVersion);
            drill.cluster.remove(leaving, drill.pick(node -> node != leaving));
        }
    },

    /// Moves a member to another peer URL.
    UPDATE {
        @Override
        void take(Drill drill) throws IOException {
            Node node = drill.any();
            drill.cluster.update(node, drill.any());
            drill.stop(node);
            drill.cluster.start(node);
        }
    },

    /// Adds a learner with a wrong peer URL and corrects that. Before the learner starts, a member
    /// is restarted as kvd.
    UPDATE_LEARNER {
        @Override
        void take(Drill drill) throws IOException {
            Node learner = drill.cluster.add(drill.etcd(), true, drill.any());
            drill.cluster.update(learner, drill.any());
            drill.sendCalls();
            Node node = drill.any();
            drill.stop(node);
            drill.start(node, drill.kvd());
            drill.cluster.awaitServing();
            drill.cluster.start(learner);
            drill.check();
            if (EtcdFault.UPDATED_LEARNER_LISTED_AS_VOTER.isIn(drill.etcd())) {
                drill.cluster.remove(learner, drill.any());
            } else {
                drill.cluster.promote(learner, drill.any());
            }
        }
    },

    /// Replaces the cluster with one that is restored from a snapshot of any member. Once the move
    /// has begun, one of the new members may be a kvd, except where kvd refuses that.
    RESTORE {
        @Override
        void take(Drill drill) throws IOException {
            boolean mixed = drill.moving() && !drill.etcd().before("3.5.0")
                    && !(drill.cluster.client.usersOn()
                            && EtcdFault.checksFewerRights(drill.etcd()));
            drill.restore(List.of(drill.etcd(), mixed ? drill.kvd() : drill.etcd()));
        }
    },

    /// Restores a snapshot as a single kvd, which goes back to etcd and gets a second member.
    RESTORE_AND_RETURN {
        @Override
        void take(Drill drill) throws IOException {
            drill.restore(List.of(drill.kvd()));
            drill.sendCalls();
            RETURN.take(drill);
            drill.check();
            JOIN_ETCD.take(drill);
        }
    },

    /// Updates all members from the previous minor version of etcd, one after the other.
    UPGRADE {
        @Override
        void take(Drill drill) throws IOException {
            drill.upgradeEtcd();
            for (Node node : drill.cluster.members()) {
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
        boolean possible(Drill drill) {
            return !drill.cluster.members(node -> !node.isKvd()).isEmpty();
        }

        @Override
        void take(Drill drill) throws IOException {
            Node node = drill.pick(candidate -> !candidate.isKvd());
            drill.stop(node);
            drill.start(node, drill.kvd());
        }
    },

    /// Lets a kvd member go back to etcd.
    RETURN {
        @Override
        boolean possible(Drill drill) {
            return hasKvd(drill);
        }

        @Override
        void take(Drill drill) throws IOException {
            Node node = drill.pick(Node::isKvd);
            drill.stop(node);
            drill.cluster.migrate(node, drill.etcd(), !drill.chance(3));
            drill.cluster.start(node);
        }
    },

    /// Kills a member, which misses calls if the others are a majority.
    KILL {
        @Override
        boolean possible(Drill drill) {
            return hasKvd(drill);
        }

        @Override
        void take(Drill drill) throws IOException {
            Node node = drill.chance(3) ? drill.any() : drill.pick(Node::isKvd);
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
        boolean possible(Drill drill) {
            return hasKvd(drill);
        }

        @Override
        void take(Drill drill) throws IOException {
            Node alone = drill.pick(Node::isKvd);
            boolean restarted = !drill.chance(3);
            List<Node> killed = drill.cluster.members(node -> restarted || node != alone);
            for (Node node : killed) {
                drill.cluster.stop(node, true);
            }
            if (restarted) {
                drill.cluster.start(alone);
            }
            drill.requireNoAcknowledgement(alone);
            for (Node node : drill.cluster.members(node -> !node.started)) {
                drill.cluster.start(node);
            }
        }
    },

    /// Transfers the leadership to a kvd member, or from that member to another voter if it leads
    /// already.
    MOVE_LEADER {
        @Override
        boolean possible(Drill drill) {
            return hasKvd(drill);
        }

        @Override
        void take(Drill drill) throws IOException {
            Node leader = drill.cluster.leader();
            Node kvd = drill.pick(Node::isKvd);
            Node other = drill.pick(node -> node != kvd);
            drill.cluster.moveLeader(leader == kvd ? other : kvd);
        }
    },

    /// Raises the alarm `NOSPACE` for the time of some calls.
    ALARM {
        @Override
        boolean possible(Drill drill) {
            return hasKvd(drill);
        }

        @Override
        void take(Drill drill) throws IOException {
            drill.calls.alarm(true);
            drill.sendCalls();
            drill.calls.alarm(false);
            drill.sendCalls();
        }
    },

    /// Turns authentication on, or off if it is on.
    SWITCH_USERS {
        @Override
        void take(Drill drill) throws IOException {
            drill.switchUsers();
        }
    };

    boolean possible(Drill drill) {
        return true;
    }

    abstract void take(Drill drill) throws IOException;

    private static boolean hasKvd(Drill drill) {
        return !drill.cluster.members(Node::isKvd).isEmpty();
    }

    /// Adds and starts a member, in most cases as a learner. A single voter gets only learners,
    /// because a new voter would cost it its majority.
    private static void join(Drill drill, Program program) throws IOException {
        boolean learner = !drill.chance(4) || drill.cluster.voters().size() == 1;
        Node node = drill.cluster.add(program, learner, drill.any());
        drill.start(node, program);
        drill.cluster.awaitServing();
        drill.cluster.journal.step("  " + node + " has joined by "
                + (node.process.metric("etcd_network_snapshot_receive_success") > 0
                        ? "a snapshot" : "the log"));
        if (learner) {
            drill.cluster.promote(node, drill.any());
        }
    }
}
