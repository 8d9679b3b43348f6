package kv.server.join;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import kv.member.cluster.ClusterBootstrap;
import kv.member.config.Discovery;
import kv.member.config.RefusedStart;
import kv.member.log.Log;
import kv.server.join.JoinIntentFile.Intent;
import kv.server.join.JoinIntentFile.Step;
import kv.store.schema.MemberRow;

/// Obtains an entry in the cluster's member list for a member that has no log yet. The entry must
/// be one under which no process has run before.
///
/// @param self the name and the peer URLs of this member
/// @param replacement present with `--join-replace`, which allows removing a used entry
record JoinAdmission(MemberRow self, MemberApi cluster, PeerPortClient peers,
        JoinIntentFile intentFile, Optional<ReplacementCheck> replacement,
        JoinCapacityCheck limits) {

    private static final Log LOG = Log.of(JoinAdmission.class);

    /// Runs one round, which removes the former entry, adds a learner, or finds an unused entry.
    ///
    /// @return the cluster in which the member starts; empty if there are more steps
    /// @throws JoinObstacle if the step is not possible now
    Optional<ClusterBootstrap> runRound() {
        ClusterRoster roster = cluster.list();
        Optional<Intent> intent = intentFile.read();
        intent.ifPresent(begun -> requireSameCluster(begun, roster));
        Optional<MemberRow> entry = findLocalEntry(roster);
        if (entry.isPresent() && isUnused(entry.get(), intent)) {
            limits.checkNew(roster); // may be from an operator, or a start with other flags
            return Optional.of(new ClusterBootstrap(
                    entry.get(), roster.members(), roster.clusterId(), true));
        }
        if (entry.isPresent() && replacement.isEmpty()) {
            throw JoinCoordinator.refusal("member " + Long.toHexString(entry.get().id())
                    + " has already been bootstrapped", "check --data-dir and --wal-dir. If its"
                    + " files are lost, add --join-replace, or remove it from the cluster. "
                    + Discovery.Join.INIT_ADVICE);
        }
        peers.requireUsable(roster);
        limits.checkNew(roster);
        entry.ifPresentOrElse(lost -> remove(lost, roster), () -> add(roster, intent));
        return Optional.empty();
    }

    private void remove(MemberRow lost, ClusterRoster roster) {
        replacement.orElseThrow().check(roster, lost);
        intentFile.write(new Intent(Step.REMOVE, roster.clusterId(), lost.id()));
        cluster.remove(lost.id());
        LOG.warn("removed the member whose data is lost, to join anew",
                "removed-member-id", Long.toHexString(lost.id()));
    }

    private void add(ClusterRoster roster, Optional<Intent> earlier) {
        intentFile.write(new Intent(Step.ADD, roster.clusterId(), 0));
        try {
            cluster.addLearner(self.peerUrls());
        } catch (RefusedStart refusal) {
            // Undo the intent, or a learner that an operator adds next would count as self-added.
            earlier.ifPresentOrElse(intentFile::write, intentFile::delete);
            throw refusal;
        }
        LOG.info("the cluster has added this member as a learner");
    }

    private void requireSameCluster(Intent begun, ClusterRoster roster) {
        if (begun.clusterId() != roster.clusterId()) {
            throw JoinCoordinator.refusal("this member has begun to join cluster "
                    + Long.toHexString(begun.clusterId()) + ", but --join leads to cluster "
                    + Long.toHexString(roster.clusterId()),
                    "correct --join; or delete " + intentFile.path() + " if the first one is gone");
        }
    }

    /// Finds the member list's entry that has this member's peer URLs, and its name or no name yet.
    private Optional<MemberRow> findLocalEntry(ClusterRoster roster) {
        List<MemberRow> similar = roster.members().stream().filter(member ->
                member.name().equals(self.name())
                        || member.peerUrls().stream().anyMatch(self.peerUrls()::contains)).toList();
        for (MemberRow member : similar) {
            boolean named = member.name().isEmpty() || member.name().equals(self.name());
            if (!named || !Set.copyOf(member.peerUrls()).equals(Set.copyOf(self.peerUrls()))) {
                throw JoinCoordinator.refusal("member " + Long.toHexString(member.id())
                        + " has the name \"" + member.name() + "\" and the peer URLs "
                        + member.peerUrls(),
                        "give this member another --name and other peer URLs, or remove that one");
            }
        }
        return similar.stream().findFirst();
    }

    /// Whether no process has run under an entry. A member publishes its name when it first runs;
    /// before that, only its intent file shows whether the entry was used. Without that file,
    /// either an operator added the entry or the file was lost with the disk; `--join-replace`
    /// assumes the loss.
    private boolean isUnused(MemberRow entry, Optional<Intent> intent) {
        return entry.name().isEmpty()
                && intent.filter(begun -> begun.memberId() == entry.id()).isEmpty()
                && (replacement.isEmpty()
                        || intent.filter(begun -> begun.step() == Step.ADD).isPresent());
    }
}
