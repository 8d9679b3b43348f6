package kv.member.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kv.member.backup.archive.Fingerprint;
import kv.member.backup.archive.History;
import kv.member.backup.archive.Piece;

/// Detects pieces that another copy of this cluster has added to the backup history. Confined to
/// the writer's loop.
record ForeignPieces(Parts parts) {

    private static final int MAX_COMPARED = 16;

    /// Compares the newest pieces, and those that overlap, with the local log. The member catches
    /// up first, so that a deposed leader does not take the pieces of its successor for foreign
    /// ones.
    CompletableFuture<Boolean> areAmong(History recent) {
        List<Piece> suspects = new ArrayList<>();
        List<Piece> logs = recent.logs();
        for (int i = 0; i < logs.size(); i++) {
            if (i == logs.size() - 1 || logs.get(i + 1).first() <= logs.get(i).last()
                    || i > 0 && logs.get(i).first() <= logs.get(i - 1).last()) {
                suspects.add(logs.get(i));
            }
        }
        recent.snapshots().reversed().stream().limit(1).forEach(suspects::add);
        CompletableFuture<Boolean> found =
                parts.jobs().await(parts.source().catchUp()).thenApply(_ -> false);
        for (Piece piece : suspects.reversed().stream().limit(MAX_COMPARED).toList()) {
            found = found.thenCompose(any -> any ? completedFuture(true) : isForeign(piece));
        }
        return found;
    }

    private CompletableFuture<Boolean> isForeign(Piece piece) {
        boolean ahead = piece.last() > parts.source().view().appliedIndex();
        if (ahead || piece.last() > parts.source().durableIndex()) {
            return completedFuture(ahead);
        }
        return parts.log().fingerprintAt(piece.last())
                .thenApply(own -> Fingerprint.differ(own, piece.fingerprint()));
    }
}
