package kv.member.backup.archive;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Follows the [Lineage] of the histories at a target. Blocks.
public record Ancestry(Archive archive, List<History> histories) {

    /// The writer of the newest piece of a history, or else of its newest readable snapshot.
    public Optional<Origin> writer(History history) throws IOException {
        for (Piece piece : Stream.concat(history.logs().reversed().stream().limit(1),
                history.snapshots().reversed().stream()).toList()) {
            try {
                return Optional.of(archive.header(piece).origin());
            } catch (DamagedPiece _) {
                // the next one has the same lineage
            }
        }
        return Optional.empty();
    }

    /// Whether a history has a snapshot, or says that it had one.
    public boolean hadSnapshot(History history) throws IOException {
        return !history.snapshots().isEmpty()
                || writer(history).flatMap(origin -> origin.notes().checked()).isPresent();
    }

    /// Where a history comes from.
    public Lineage of(History history) throws IOException {
        return writer(history).map(origin -> origin.notes().lineage()).orElse(Lineage.UNKNOWN);
    }

    /// The history that a lineage names, if it is still there.
    public Optional<History> parent(Lineage lineage) {
        return histories.stream().filter(history -> history.id().equals(lineage.parent()))
                .findAny();
    }
}
