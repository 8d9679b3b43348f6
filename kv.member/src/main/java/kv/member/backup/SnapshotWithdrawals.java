package kv.member.backup;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import kv.member.backup.archive.History;
import kv.member.backup.archive.HistorySuccession;
import kv.member.backup.archive.Piece;
import kv.member.log.Log;
import kv.member.upkeep.KnownVerdicts;

/// Withdraws the backup's snapshots that a contradicted member has written, and reinstates those of
/// a member that the operator trusts. Confined to the writer's loop, and to one job at a time.
final class SnapshotWithdrawals {

    private static final Log LOG = Log.of(SnapshotWithdrawals.class);

    private final Parts parts;
    /// Caches the id of the member that has written each snapshot, from the snapshot's header.
    private final Map<Piece, Long> writerIds = new HashMap<>();
    private KnownVerdicts applied = KnownVerdicts.NONE;

    SnapshotWithdrawals(Parts parts) {
        this.parts = parts;
    }

    /// Whether the verdicts have changed since the last [#update].
    boolean isDue() {
        return !applied.equals(parts.source().verdicts());
    }

    /// Withdraws and reinstates snapshots according to the current verdicts, in all histories of
    /// this cluster.
    ///
    /// @return whether anything has changed, so that the catalog is outdated
    CompletableFuture<Boolean> update(List<History> catalog, History own) {
        KnownVerdicts verdicts = parts.source().verdicts();
        applied = verdicts;
        writerIds.keySet().retainAll(catalog.stream()
                .flatMap(history -> history.snapshots().stream()).collect(Collectors.toSet()));
        return verdicts.equals(KnownVerdicts.NONE) ? CompletableFuture.completedFuture(false)
                : parts.jobs().run(() -> updateAll(
                        HistorySuccession.read(parts.archive(), catalog).ofSameCluster(own),
                        verdicts));
    }

    /// Updates the newest snapshots first, because a restore prefers those.
    private boolean updateAll(List<History> histories, KnownVerdicts verdicts) throws IOException {
        boolean changed = false;
        for (History history : histories.reversed()) {
            for (Piece snapshot : history.snapshots().reversed()) {
                changed |= updateOne(snapshot, history.withdrawn().contains(snapshot), verdicts);
            }
        }
        return changed;
    }

    private boolean updateOne(Piece snapshot, boolean withdrawn, KnownVerdicts verdicts)
            throws IOException {
        Optional<Long> changing = writerId(snapshot).filter(id -> withdrawn
                ? verdicts.trusted().contains(id) : verdicts.contradicts(id, snapshot.last()));
        if (changing.isEmpty()) {
            return false;
        }
        String writer = Long.toHexString(changing.get());
        if (withdrawn) {
            parts.archive().reinstate(snapshot);
            LOG.warn("reinstated a snapshot of the backup, because an operator trusts its writer",
                    "snapshot", snapshot.name(), "writer-id", writer);
        } else {
            parts.archive().withdraw(snapshot);
            LOG.warn("withdrew a snapshot of the backup, because a majority has contradicted its"
                    + " writer", "snapshot", snapshot.name(), "writer-id", writer,
                    "next-step", "see Members differ in docs/recovery.md");
        }
        return true;
    }

    /// Whether this member should store a new snapshot because the newest one is suspect, though
    /// not withdrawn. Its writer may have been removed for bad data before this member saw a
    /// verdict. Or the operator trusts this member, which implies that the others may be wrong.
    CompletableFuture<Boolean> doubtsNewest(History own) {
        if (own.snapshots().isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        long selfId = parts.source().origin().memberId();
        return parts.jobs().run(() -> writerId(own.snapshots().getLast())).thenApply(writer ->
                writer.filter(id -> id != selfId && (!parts.source().isMember(id)
                        || applied.trusted().contains(selfId))).isPresent());
    }

    private Optional<Long> writerId(Piece snapshot) throws IOException {
        if (!writerIds.containsKey(snapshot)) {
            parts.archive().writerId(snapshot).ifPresent(id -> writerIds.put(snapshot, id));
        }
        return Optional.ofNullable(writerIds.get(snapshot));
    }
}
