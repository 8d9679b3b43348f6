package kv.member.consensus;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.LongFunction;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.cluster.ClusterBootstrap;
import kv.member.cluster.ConfChanges;
import kv.member.log.Log;
import kv.raft.model.ConfChange;
import kv.raft.model.EntryKind;
import kv.store.schema.MemberRow;
import kv.store.wal.EncodedEntry;
import kv.store.wal.WalContents;
import kv.store.wal.WalState;

/// `--force-new-cluster`: restarts one member as a cluster of its own, when all others are lost.
/// Appends the removal of every other member to its log and marks the whole log as committed, as it
/// would become if this member were elected. Entries that only other members had are lost, so only
/// an operator can request this. A learner is promoted first. Stateless.
///
/// The log ends before a removal of this member that is not known to be committed. Otherwise the
/// new cluster would have no member.
///
/// etcd drops entries that this member does not know to be committed. The last acknowledged writes
/// may be among them, because the commit index is written later than the entries.
final class ForcedCluster {

    private static final Log LOG = Log.of(ForcedCluster.class);

    private ForcedCluster() {
    }

    /// Makes this member the only one.
    ///
    /// @param founding contains this member's peer URLs, in case its log does not
    /// @param firstCommand what a leader would append first, by the index at which the log ends
    static RecoveredLog force(RecoveredLog found, ClusterBootstrap founding,
            LongFunction<Optional<InternalRaftRequest>> firstCommand) {
        WalState state = found.found().state();
        List<EncodedEntry> entries = new ArrayList<>(kept(found));
        long last = Math.max(found.found().lastLeftOnDisk(),
                entries.isEmpty() ? found.applied().index() : entries.getLast().index());
        List<EncodedEntry> changes = new ArrayList<>();
        firstCommand.apply(last).ifPresent(command -> changes.add(EncodedEntry.of(
                last + 1, state.term(), EntryKind.NORMAL.ordinal(), command.toByteArray())));
        List<EncodedEntry> removals = changes(found, founding, entries, last + changes.size());
        changes.addAll(removals);
        LOG.warn("forcing restart member; entries that only other members had are lost",
                "local-member-id", Long.toHexString(found.memberId()),
                "wal-commit-index", state.commit(), "commit-index", last + changes.size(),
                "removed-members", removals.size());
        LOG.warn("the revisions of lost writes will be issued again, so running watches can miss"
                + " changes without an error", "next-step", "restart all clients that watch, such"
                        + " as kube-apiserver; or stop this member and use kvd recover");
        entries.addAll(changes);
        WalState forced = new WalState(state.term(), state.vote(), last + changes.size());
        found.wal().append(changes, null);
        found.wal().sync();
        found.wal().append(List.of(), forced);
        found.wal().sync();
        WalContents before = found.found();
        return new RecoveredLog(found.memberId(), found.clusterId(), found.wal(),
                new WalContents(before.metadata(), forced, entries, before.leftOnDisk(),
                        before.snapshots(), before.earlier(), before.last(), before.torn()),
                found.applied(), found.confState());
    }

    private static List<EncodedEntry> kept(RecoveredLog found) {
        var removal = new ConfChange.Step(ConfChange.Kind.REMOVE, found.memberId());
        long commit = found.found().state().commit();
        return found.found().entries().stream().takeWhile(entry -> entry.index() <= commit
                || !changesMember(entry) || !step(entry).equals(removal)).toList();
    }

    private static boolean changesMember(EncodedEntry entry) {
        return entry.type() == EntryKind.CONF_CHANGE.ordinal();
    }

    private static ConfChange.Step step(EncodedEntry entry) {
        return ConfChanges.decode(EntryKind.CONF_CHANGE, entry.content())
                .change().steps().getFirst();
    }

    private static List<EncodedEntry> changes(RecoveredLog found, ClusterBootstrap founding,
            List<EncodedEntry> kept, long last) {
        long term = found.found().state().term();
        TreeSet<Long> members = members(found, kept);
        List<EncodedEntry> changes = new ArrayList<>();
        if (!members.remove(found.memberId())) {
            MemberRow self = new MemberRow(found.memberId(), founding.self().peerUrls(), false,
                    founding.self().name(), List.of());
            changes.add(entry(last + 1, term, new ConfChange.Step(
                    ConfChange.Kind.ADD_VOTER, found.memberId()), self.encode()));
        } else if (wasLearner(found, kept)) {
            // Has no effect if the member has been promoted before.
            changes.add(entry(last + 1, term,
                    new ConfChange.Step(ConfChange.Kind.ADD_VOTER, found.memberId()),
                    MemberRow.promotion(found.memberId())));
        }
        for (long other : members) {
            changes.add(entry(last + changes.size() + 1, term,
                    new ConfChange.Step(ConfChange.Kind.REMOVE, other), new byte[0]));
        }
        return changes;
    }

    private static boolean wasLearner(RecoveredLog found, List<EncodedEntry> kept) {
        var addition = new ConfChange.Step(ConfChange.Kind.ADD_LEARNER, found.memberId());
        return found.confState().learners().contains(found.memberId()) || kept.stream()
                .anyMatch(entry -> changesMember(entry) && step(entry).equals(addition));
    }

    private static EncodedEntry entry(
            long index, long term, ConfChange.Step step, byte[] context) {
        return EncodedEntry.of(index, term, EntryKind.CONF_CHANGE.ordinal(),
                ConfChanges.encode(0, step, context));
    }

    /// Ids of the members after all kept entries are applied.
    private static TreeSet<Long> members(RecoveredLog found, List<EncodedEntry> kept) {
        TreeSet<Long> members = new TreeSet<>(Long::compareUnsigned);
        Arrays.stream(found.confState().voters().toArray()).forEach(members::add);
        Arrays.stream(found.confState().learners().toArray()).forEach(members::add);
        for (EncodedEntry entry : kept) {
            if (changesMember(entry)) {
                ConfChange.Step step = step(entry);
                switch (step.kind()) {
                    case ADD_VOTER, ADD_LEARNER -> members.add(step.nodeId());
                    case REMOVE -> members.remove(step.nodeId());
                    case UPDATE -> { }
                }
            }
        }
        return members;
    }
}
