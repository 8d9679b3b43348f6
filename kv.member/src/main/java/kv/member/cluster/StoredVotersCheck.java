package kv.member.cluster;

import java.util.Optional;
import kv.api.spi.storage.StorageEngine;
import kv.raft.model.ConfChange;
import kv.raft.model.ConfState;
import kv.raft.model.EntryKind;
import kv.raft.model.NodeIds;
import kv.store.file.StoreRefusal;
import kv.store.rows.TableRows;
import kv.store.wal.EncodedEntry;
import kv.store.wal.Wal;
import kv.store.wal.WalContents;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalSnapshot;

/// Compares the voters in a storage engine with those that follow from the log.
///
/// Earlier releases of kvd derived the stored Raft configuration from etcd's member list, which may
/// be wrong. A member with a wrong configuration counts votes differently from the others, and may
/// have acknowledged writes that they do not have, so it cannot be corrected. Stateless.
public final class StoredVotersCheck {

    private StoredVotersCheck() {
    }

    /// Checks the engine's Raft configuration against the whole log, and changes nothing.
    ///
    /// @throws StoreRefusal if the log contradicts the configuration in the engine
    public static void check(WalDirectory log, StorageEngine engine) {
        MemberTables.configuration(TableRows.load(engine))
                .ifPresent(stored -> check(log, stored, engine.lastCommit().consistentIndex()));
    }

    /// Checks a stored Raft configuration against the membership changes in the log.
    ///
    /// @param applied index of the newest entry in the engine
    static void check(WalDirectory log, ConfState stored, long applied) {
        WalContents found = Wal.inspect(
                log, applied, entry -> entry.type() == EntryKind.CONF_CHANGE.ordinal());
        Optional<WalSnapshot> base = oldestConfiguration(found, applied);
        if (base.isEmpty()) {
            return;
        }
        // The log does not say which additions were refused, but a promotion never is.
        NodeIds certain = ConfStates.decode(base.get().confState()).voters();
        NodeIds possible = certain;
        NodeIds staying = certain;
        for (EncodedEntry entry : found.entries()) {
            ConfChanges.Decoded change = ConfChanges.decode(EntryKind.CONF_CHANGE, entry.content());
            ConfChange.Step step = change.change().steps().getFirst();
            if (entry.index() <= base.get().index() || entry.index() > applied) {
                continue;
            }
            if (step.kind() == ConfChange.Kind.REMOVE) {
                staying = staying.without(step.nodeId());
            } else if (step.kind() == ConfChange.Kind.ADD_VOTER) {
                possible = possible.with(step.nodeId());
                certain = change.promotes() ? certain.with(step.nodeId()) : certain;
            }
        }
        for (long id : stored.voters().union(stored.learners()).toArray()) {
            boolean votes = stored.voters().contains(id);
            if (votes ? !possible.contains(id) : certain.contains(id)) {
                throw refusal(log, "has member " + Long.toHexString(id) + " as a "
                        + (votes ? "voter" : "learner"));
            }
        }
        for (long id : staying.toArray()) {
            if (!stored.contains(id)) {
                throw refusal(log, "lacks the voter " + Long.toHexString(id));
            }
        }
    }

    /// The oldest snapshot record that has a Raft configuration, and after which the log has every
    /// entry.
    private static Optional<WalSnapshot> oldestConfiguration(WalContents found, long applied) {
        long first = found.earlier().isEmpty() ? applied + 1 : found.earlier().getFirst().index();
        return found.snapshots().stream().filter(record -> !record.confState().isEmpty()
                && record.index() + 1 >= first && record.index() <= applied).findFirst();
    }

    private static StoreRefusal refusal(WalDirectory log, String difference) {
        return new StoreRefusal(log.path(), "contradicts the storage engine, which " + difference
                + "; an earlier kvd has stored that from a wrong member list of etcd",
                "save this member's data with `kvd snapshot save FILE --data-dir DIR`, then remove"
                        + " it from the cluster and add it again with an empty directory. If it is"
                        + " the only member left, start it once with --force-new-cluster.");
    }
}
