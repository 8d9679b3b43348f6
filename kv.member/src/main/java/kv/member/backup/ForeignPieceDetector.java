package kv.member.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.LogFingerprint;

/// Detects pieces that another copy of this cluster has added to the backup history. Confined to
/// the writer's loop.
record ForeignPieceDetector(BackupDependencies dependencies) {

    private static final int MAX_COMPARED_PIECES = 16;

    /// Compares the newest pieces, and those that overlap, with the local log. The member catches
    /// up first, so that a deposed leader does not take the pieces of its successor for foreign
    /// ones.
    CompletableFuture<Boolean> hasForeignPieces(BackupHistory recent) {
        List<BackupPiece> suspects = new ArrayList<>();
        List<BackupPiece> logs = recent.logs();
        for (int i = 0; i < logs.size(); i++) {
            if (i == logs.size() - 1 || logs.get(i + 1).firstIndex() <= logs.get(i).lastIndex()
                    || i > 0 && logs.get(i).firstIndex() <= logs.get(i - 1).lastIndex()) {
                suspects.add(logs.get(i));
            }
        }
        recent.snapshots().reversed().stream().limit(1).forEach(suspects::add);
        CompletableFuture<Boolean> found = dependencies.jobs()
                .completeOnLoop(dependencies.source().catchUp()).thenApply(nothing -> false);
        for (BackupPiece piece : suspects.reversed().stream().limit(MAX_COMPARED_PIECES).toList()) {
            found = found.thenCompose(any -> any ? completedFuture(true) : isForeign(piece));
        }
        return found;
    }

    private CompletableFuture<Boolean> isForeign(BackupPiece piece) {
        boolean ahead = piece.lastIndex() > dependencies.source().view().appliedIndex();
        if (ahead || piece.lastIndex() > dependencies.source().durableIndex()) {
            return completedFuture(ahead);
        }
        return dependencies.log().fingerprintAt(piece.lastIndex())
                .thenApply(own -> LogFingerprint.differ(own, piece.fingerprint()));
    }
}
