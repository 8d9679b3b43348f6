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

/// Applies the verdicts on members to the snapshots that they have written: those of a contradicted
/// member are withdrawn, and those of a trusted one are reinstated. Confined to the writer's loop,
/// and to one job at a time.
final class SnapshotWithdrawals {

    private static final Log LOG = Log.of(SnapshotWithdrawals.class);

    private final Parts parts;
    /// The member ids from the headers that have been read.
    private final Map<Piece, Long> writerIds = new HashMap<>();
    private KnownVerdicts applied = KnownVerdicts.NONE;

    SnapshotWithdrawals(Parts parts) {
        this.parts = parts;
    }

    /// Whether the verdicts have changed since the last [#update].
    boolean isDue() {
        return !applied.equals(parts.source().verdicts());
    }

    /// Brings the target in line with the verdicts, in all histories of this cluster.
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

    /// The newest go first, because a restore takes those first.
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

    /// Whether the newest snapshot should be followed by one of this member, though it is not
    /// withdrawn. A member may have been removed because of its data, before this one saw a
    /// verdict. And an operator who trusts this member says that the others may be wrong.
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
