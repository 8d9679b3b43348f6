package kv.member.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.DamagedPiece;
import kv.member.backup.archive.HistoryLineage;
import kv.member.backup.archive.LogFingerprint;
import kv.member.backup.archive.PieceHeader;
import kv.member.backup.archive.PieceOrigin;
import kv.member.backup.archive.WriterNotes;
import kv.member.backup.role.FollowerRole;
import kv.member.backup.role.WriterRole;
import kv.member.cluster.Membership;
import kv.member.log.Log;
import kv.member.restore.PendingBump;
import kv.store.mvcc.ReadView;

/// Selects the backup history that a writer continues: one whose last entry is in the writer's log.
/// Without that proof the writer begins a new history, because an existing one may belong to a
/// cluster with the same id and a different past. Confined to the writer's loop, apart from the
/// calls of the target.
///
/// No election orders the followers of an etcd leader, so several may each begin a history. A
/// follower's selection of a history without a snapshot is therefore provisional: it stores only
/// the empty first piece, waits, and selects again. Then all see the same histories, and agree.
final class HistorySelector {

    private static final Log LOG = Log.of(HistorySelector.class);

    private final BackupDependencies dependencies;
    private final WriterRole role;
    private final String newHistoryId;
    private final String provisionalId;
    private final boolean mayContinueHistory;
    private final List<String> rejectionReasons = new ArrayList<>();
    /// The last pieces of this cluster's histories that cannot be continued.
    private final List<BackupPiece> parents = new ArrayList<>();
    private List<HistoryCandidate> candidates;
    private BackupMoment currentMoment;

    /// The history that this member will write, continued or new.
    ///
    /// @param previousWriter the writer of the history's last piece, or this member for a new
    ///     history
    /// @param rejectionReasons why earlier histories are not continued
    /// @param unprotectedSinceMs without a snapshot, changes from this time on cannot be restored
    /// @param provisional whether a later selection must confirm the history
    record SelectedHistory(HistoryEnd end, PieceOrigin previousWriter,
            List<String> rejectionReasons, long unprotectedSinceMs, boolean provisional) {

        HistoryLineage lineage() {
            return previousWriter.notes().lineage();
        }
    }

    /// @param mayContinueHistory false if another copy of the cluster may write, as after a forced
    ///     start
    /// @param provisionalId the history of the previous selection if that was provisional, or empty
    HistorySelector(BackupDependencies dependencies, WriterRole role, RandomGenerator random,
            boolean mayContinueHistory, String provisionalId) {
        this.dependencies = dependencies;
        this.role = role;
        this.provisionalId = provisionalId;
        this.newHistoryId = BackupHistory.newId(dependencies.nowMs(), random.nextInt());
        this.mayContinueHistory = mayContinueHistory;
    }

    /// Lists the target and selects a history. The member catches up after the listing, so that a
    /// deposed leader does not mistake the pieces of its successor for those of another cluster.
    CompletableFuture<SelectedHistory> choose() {
        long index = dependencies.source().view().appliedIndex();
        return dependencies.jobs().run(() -> HistoryCandidate.find(dependencies.archive(), index))
                .thenCompose(found -> dependencies.jobs()
                        .completeOnLoop(dependencies.source().catchUp()).thenCompose(nothing -> {
                            ReadView view = dependencies.source().view();
                            if (role.hasEnded()) {
                                throw new IllegalStateException("another member writes");
                            }
                            if (found.isEmpty() && view.term() > firstTerm(view)
                                    && view.revision() > 1) {
                                rejectionReasons.add(
                                        "there is none, although the cluster is not new; unless the"
                                        + " backup was just turned on, check --backup-url");
                            }
                            candidates = found;
                            currentMoment = new BackupMoment(
                                    view.appliedIndex(), view.revision(), dependencies.nowMs());
                            return tryCandidatesFrom(0);
                        }))
                .thenCompose(chosen -> isFollower() && !chosen.provisional()
                        ? deleteRivalsOf(chosen) : completedFuture(chosen));
    }

    /// The term of a cluster's first leader, unless the vote was split. A compacted history may be
    /// that of a restore, whose log begins one term later.
    private static long firstTerm(ReadView view) {
        return view.compactRevision() > 0 ? PendingBump.LOG_TERM + 1 : 2;
    }

    private boolean isFollower() {
        return role instanceof FollowerRole;
    }

    /// Deletes the empty histories that were begun in place of the chosen one. No history descends
    /// from them, so they would never expire.
    private CompletableFuture<SelectedHistory> deleteRivalsOf(SelectedHistory chosen) {
        List<BackupPiece> rivals = candidates.stream()
                .filter(candidate -> candidate.isEmpty() && seemsOfThisCluster(candidate))
                .filter(candidate -> candidate.header().orElseThrow().origin().notes().lineage()
                        .parentId().equals(chosen.lineage().parentId()))
                .map(HistoryCandidate::newestPiece)
                .filter(piece -> !piece.historyId().equals(chosen.end().historyId())).toList();
        return dependencies.jobs().run(() -> {
            for (BackupPiece piece : rivals) {
                dependencies.archive().delete(piece);
            }
            return chosen;
        }).exceptionally(failure -> {
            LOG.warn("could not delete an empty history of the backup, which does no harm",
                    "error", RetryBackoff.text(failure));
            return chosen;
        });
    }

    private CompletableFuture<SelectedHistory> tryCandidatesFrom(int position) {
        if (position == candidates.size()) {
            candidates.forEach(this::requireKey);
            return beginNewHistory();
        }
        HistoryCandidate candidate = candidates.get(position);
        BackupPiece last = candidate.newestPiece();
        return (last.lastIndex() > currentMoment.index() ? completedFuture(LogFingerprint.UNKNOWN)
                : dependencies.log().fingerprintAt(last.lastIndex())).thenCompose(own -> {
                    Optional<String> obstacle = rejectionReason(candidate, own);
                    if (obstacle.isPresent()) {
                        rejectionReasons.add(last.historyId() + ": " + obstacle.get());
                        return tryCandidatesFrom(position + 1);
                    }
                    PieceHeader header = candidate.header().orElseThrow();
                    return completedFuture(new SelectedHistory(
                            HistoryEnd.after(last, header.moments().getLast()), header.origin(),
                            List.of(), unprotectedSinceMs(candidate.beginMs()),
                            isFollower() && !candidate.hasSnapshot()
                                    && !last.historyId().equals(provisionalId)));
                });
    }

    /// Returns why a history cannot be continued, and records it as a possible parent if it belongs
    /// to this cluster.
    ///
    /// @param own the fingerprint of this member's log at the history's end
    private Optional<String> rejectionReason(HistoryCandidate candidate, long own) {
        BackupPiece last = candidate.newestPiece();
        if (last.lastIndex() > currentMoment.index()
                || LogFingerprint.differ(own, last.fingerprint())) {
            return Optional.of("it is of another cluster");
        }
        // Right after a snapshot, the log cannot even prove the history that this member has begun.
        boolean proven = own != LogFingerprint.UNKNOWN && own == last.fingerprint()
                || last.historyId().equals(provisionalId);
        // Without its log the end of a history is not known, so it must not expire as a parent.
        if (last.kind() != BackupPiece.Kind.SNAPSHOT && (proven || seemsOfThisCluster(candidate))) {
            parents.add(last);
        }
        if (!proven) {
            return Optional.of("the log of this member no longer has its end");
        }
        requireKey(candidate);
        candidates.stream().filter(later -> later.beginMs() > last.timeMs())
                .forEach(this::requireKey);
        if (!mayContinueHistory && !last.historyId().equals(provisionalId)) {
            return Optional.of("another copy of this cluster may write to it");
        }
        if (last.kind() == BackupPiece.Kind.SNAPSHOT) {
            return Optional.of("the target has lost its log");
        }
        return candidate.problem().map(DamagedPiece::getMessage).or(() -> candidate.header()
                .map(header -> HistoryEnd.after(last, header.moments().getLast()))
                .filter(end -> end.isAheadOf(dependencies.nowMs()))
                .map(end -> "its time is ahead of this member's clock"));
    }

    /// Guesses whether a history belongs to this cluster when the log cannot prove it. A refounded
    /// or restored cluster may have the same id, but none of its members existed when the old
    /// cluster wrote.
    private boolean seemsOfThisCluster(HistoryCandidate candidate) {
        return candidate.header().filter(one -> one.origin().clusterId() == clusterId()).isPresent()
                && candidate.newestPiece().revision() <= currentMoment.revision()
                && (candidate.newestPiece().timeMs() >= dependencies.settings().firstStartMs()
                        || isFollower() && knowsWriterOf(candidate));
    }

    /// Whether a learner or a removed member of this cluster has written the history's end, as
    /// after the replacement of the only replica. A refounded or restored cluster begins with
    /// neither, and the id of an added member includes the time.
    private boolean knowsWriterOf(HistoryCandidate candidate) {
        long writerId = candidate.header().orElseThrow().origin().memberId();
        Membership members = dependencies.source().membership();
        return members.isLearner(writerId) || members.wasRemoved(writerId);
    }

    private long clusterId() {
        return dependencies.source().origin().clusterId();
    }

    /// Refuses to go on if the candidate is encrypted and this member has no key file. Without a
    /// key, a decryption failure can only mean an encrypted piece.
    private void requireKey(HistoryCandidate candidate) {
        if (dependencies.settings().config().keyFile().isEmpty()
                && candidate.problem().filter(DamagedPiece::failedToDecrypt).isPresent()) {
            throw new IllegalStateException("history " + candidate.newestPiece().historyId() + " is"
                    + " encrypted, so nothing is stored in clear; give this member"
                    + " --backup-key-file, or give all members a new --backup-url");
        }
    }

    private CompletableFuture<SelectedHistory> beginNewHistory() {
        return dependencies.log().read(1, 1, 1).thenCompose(first ->
                dependencies.log().fingerprintAt(currentMoment.index()).thenApply(print -> {
                    PieceOrigin own = dependencies.source().origin();
                    var notes = new WriterNotes(lineage(!first.isEmpty()), Optional.empty(), 0, 0);
                    return new SelectedHistory(
                            new HistoryEnd(newHistoryId, currentMoment.index(), print,
                                    currentMoment, HistoryEnd.NO_HOUR),
                            own.with(own.retentionMs(), notes), rejectionReasons,
                            unprotectedSinceMs(currentMoment.timeMs()), isFollower());
                }));
    }

    /// @param founded whether the log begins with the first entry of the cluster
    private HistoryLineage lineage(boolean founded) {
        boolean forced = !mayContinueHistory && dependencies.settings().forceNewCluster();
        Optional<BackupPiece> parent =
                parents.stream().max(Comparator.comparingLong(BackupPiece::lastIndex));
        if (forced || parent.isPresent()) {
            return new HistoryLineage(forced ? HistoryLineage.Kind.FORCED : HistoryLineage.Kind.GAP,
                    parent.map(BackupPiece::historyId).orElse(""),
                    parent.map(BackupPiece::lastIndex).orElse(0L), currentMoment.timeMs());
        }
        return dependencies.settings().restoredFrom()
                .map(mark -> new HistoryLineage(HistoryLineage.Kind.RESTORED, mark.historyId(),
                        mark.index(), currentMoment.timeMs()))
                .orElse(new HistoryLineage(
                        founded ? HistoryLineage.Kind.FOUNDED : HistoryLineage.Kind.EXISTING,
                        "", 0, currentMoment.timeMs()));
    }

    /// The time from which the backup's age counts while the history has no snapshot: the end of
    /// the newest history that has one, but at most `beginMs`.
    private long unprotectedSinceMs(long beginMs) {
        return Math.min(beginMs, candidates.stream().filter(HistoryCandidate::hasSnapshot)
                .mapToLong(candidate -> candidate.newestPiece().timeMs()).max().orElse(beginMs));
    }
}
