package kv.server.join;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import kv.member.cluster.ClusterBootstrap;
import kv.member.config.RefusedStart;
import kv.member.log.Log;
import kv.server.join.IntentFile.Intent;
import kv.server.join.IntentFile.Step;
import kv.store.schema.MemberRow;

/// Gets a member without a log an entry in the cluster's list that no process has used.
///
/// @param self the name and the peer URLs of this member
/// @param replacement empty if an entry that has been used must stay
record Admission(MemberRow self, MemberApi cluster, PeerPorts peers, IntentFile file,
        Optional<Replacement> replacement, SharedLimits limits) {

    private static final Log LOG = Log.of(Admission.class);

    /// Takes one step.
    ///
    /// @return the cluster in which the member starts; empty if there are more steps
    /// @throws Obstacle if the step is not possible now
    Optional<ClusterBootstrap> round() {
        Roster roster = cluster.list();
        Optional<Intent> intent = file.read();
        intent.ifPresent(begun -> requireSameCluster(begun, roster));
        Optional<MemberRow> entry = ownEntry(roster);
        if (entry.isPresent() && unused(entry.get(), intent)) {
            limits.checkNew(roster); // an operator may have added it, or a start with other flags
            return Optional.of(new ClusterBootstrap(
                    entry.get(), roster.members(), roster.clusterId(), true));
        }
        if (entry.isPresent() && replacement.isEmpty()) {
            throw Join.refused("member " + Long.toHexString(entry.get().id())
                    + " has already been bootstrapped", "check --data-dir and --wal-dir. If its"
                    + " files are lost, add --join-replace, or remove it from the cluster");
        }
        peers.requireUsable(roster);
        limits.checkNew(roster);
        entry.ifPresentOrElse(lost -> remove(lost, roster), () -> add(roster, intent));
        return Optional.empty();
    }

    private void remove(MemberRow lost, Roster roster) {
        replacement.orElseThrow().check(roster, lost);
        file.write(new Intent(Step.REMOVE, roster.clusterId(), lost.id()));
        cluster.remove(lost.id());
        LOG.warn("removed the member whose data is lost, to join anew",
                "removed-member-id", Long.toHexString(lost.id()));
    }

    private void add(Roster roster, Optional<Intent> earlier) {
        file.write(new Intent(Step.ADD, roster.clusterId(), 0));
        try {
            cluster.addLearner(self.peerUrls());
        } catch (RefusedStart refusal) {
            // Otherwise a learner that an operator adds next would count as this member's own.
            earlier.ifPresentOrElse(file::write, file::delete);
            throw refusal;
        }
        LOG.info("the cluster has added this member as a learner");
    }

    private void requireSameCluster(Intent begun, Roster roster) {
        if (begun.clusterId() != roster.clusterId()) {
            throw Join.refused("this member has begun to join cluster "
                    + Long.toHexString(begun.clusterId()) + ", but --join leads to cluster "
                    + Long.toHexString(roster.clusterId()),
                    "correct --join; or delete " + file.path() + " if the first one is gone");
        }
    }

    /// The entry with this member's peer URLs, and with its name or none yet.
    private Optional<MemberRow> ownEntry(Roster roster) {
        List<MemberRow> similar = roster.members().stream().filter(member ->
                member.name().equals(self.name())
                        || member.peerUrls().stream().anyMatch(self.peerUrls()::contains)).toList();
        for (MemberRow member : similar) {
            boolean named = member.name().isEmpty() || member.name().equals(self.name());
            if (!named || !Set.copyOf(member.peerUrls()).equals(Set.copyOf(self.peerUrls()))) {
                throw Join.refused("member " + Long.toHexString(member.id()) + " has the name \""
                        + member.name() + "\" and the peer URLs " + member.peerUrls(),
                        "give this member another --name and other peer URLs, or remove that one");
            }
        }
        return similar.stream().findFirst();
    }

    /// A member publishes its name when it first runs. Until then, only its own record tells.
    /// Without one, the entry is an operator's, or the record was lost with the disk; a member that
    /// may replace itself assumes the second.
    private boolean unused(MemberRow entry, Optional<Intent> intent) {
        return entry.name().isEmpty()
                && intent.filter(begun -> begun.memberId() == entry.id()).isEmpty()
                && (replacement.isEmpty()
                        || intent.filter(begun -> begun.step() == Step.ADD).isPresent());
    }
}
