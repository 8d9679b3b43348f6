package kv.member.backup;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.HistorySuccession;
import kv.member.log.Log;
import kv.member.upkeep.KnownDataVerdicts;

/// Withdraws the backup's snapshots that a contradicted member has written, and reinstates those of
/// a member that the operator trusts. Confined to the writer's loop, and to one job at a time.
final class SnapshotWithdrawals {

    private static final Log LOG = Log.of(SnapshotWithdrawals.class);

    private final BackupDependencies dependencies;
    /// Caches the id of the member that has written each snapshot, from the snapshot's header.
    private final Map<BackupPiece, Long> writerIds = new HashMap<>();
    private KnownDataVerdicts appliedVerdicts = KnownDataVerdicts.NONE;

    SnapshotWithdrawals(BackupDependencies dependencies) {
        this.dependencies = dependencies;
    }

    /// Whether the verdicts have changed since the last [#update].
    boolean isDue() {
        return !appliedVerdicts.equals(dependencies.source().verdicts());
    }

    /// Withdraws and reinstates snapshots according to the current verdicts, in all histories of
    /// this cluster.
    ///
    /// @return whether anything has changed, so that the catalog is outdated
    CompletableFuture<Boolean> update(List<BackupHistory> catalog, BackupHistory own) {
        KnownDataVerdicts verdicts = dependencies.source().verdicts();
        appliedVerdicts = verdicts;
        writerIds.keySet().retainAll(catalog.stream()
                .flatMap(history -> history.snapshots().stream()).collect(Collectors.toSet()));
        return verdicts.equals(KnownDataVerdicts.NONE) ? CompletableFuture.completedFuture(false)
                : dependencies.jobs().run(() -> updateAll(
                        HistorySuccession.read(dependencies.archive(), catalog).ofSameCluster(own),
                        verdicts));
    }

    /// Updates the newest snapshots first, because a restore prefers those.
    private boolean updateAll(List<BackupHistory> histories, KnownDataVerdicts verdicts)
            throws IOException {
        boolean changed = false;
        for (BackupHistory history : histories.reversed()) {
            for (BackupPiece snapshot : history.snapshots().reversed()) {
                changed |= updateOne(snapshot, history.withdrawnSnapshots().contains(snapshot),
                        verdicts);
            }
        }
        return changed;
    }

    private boolean updateOne(BackupPiece snapshot, boolean withdrawn, KnownDataVerdicts verdicts)
            throws IOException {
        Optional<Long> changing = writerId(snapshot).filter(id -> withdrawn
                ? verdicts.trustedIds().contains(id)
                : verdicts.isContradictedAt(id, snapshot.lastIndex()));
        if (changing.isEmpty()) {
            return false;
        }
        String writer = Long.toHexString(changing.get());
        if (withdrawn) {
            dependencies.archive().reinstate(snapshot);
            LOG.warn("reinstated a snapshot of the backup, because an operator trusts its writer",
                    "snapshot", snapshot.name(), "writer-id", writer);
        } else {
            dependencies.archive().withdraw(snapshot);
            LOG.warn("withdrew a snapshot of the backup, because a majority has contradicted its"
                    + " writer", "snapshot", snapshot.name(), "writer-id", writer,
                    "next-step", "see Members differ in docs/recovery.md");
        }
        return true;
    }

    /// Whether this member should store a new snapshot because the newest one is suspect, though
    /// not withdrawn. Its writer may have been removed for bad data before this member saw a
    /// verdict. Or the operator trusts this member, which implies that the others may be wrong.
    CompletableFuture<Boolean> distrustsNewestSnapshot(BackupHistory own) {
        if (own.snapshots().isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        long selfId = dependencies.source().origin().memberId();
        return dependencies.jobs().run(() -> writerId(own.snapshots().getLast()))
                .thenApply(writer -> writer.filter(id -> id != selfId
                        && (dependencies.source().membership().find(id).isEmpty()
                                || appliedVerdicts.trustedIds().contains(selfId))).isPresent());
    }

    private Optional<Long> writerId(BackupPiece snapshot) throws IOException {
        if (!writerIds.containsKey(snapshot)) {
            dependencies.archive().writerId(snapshot).ifPresent(id -> writerIds.put(snapshot, id));
        }
        return Optional.ofNullable(writerIds.get(snapshot));
    }
}
