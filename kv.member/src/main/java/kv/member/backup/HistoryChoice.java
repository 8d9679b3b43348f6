package kv.member.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import kv.member.backup.archive.DamagedPiece;
import kv.member.backup.archive.Fingerprint;
import kv.member.backup.archive.Header;
import kv.member.backup.archive.History;
import kv.member.backup.archive.Lineage;
import kv.member.backup.archive.Moment;
import kv.member.backup.archive.Notes;
import kv.member.backup.archive.Origin;
import kv.member.backup.archive.Piece;
import kv.store.mvcc.ReadView;

/// Selects the backup history that a leader continues: one whose last entry is in the leader's log.
/// Without that proof the leader begins a new history, because an existing one may belong to a
/// cluster with the same id and a different past. Confined to the writer's loop, apart from listing
/// the target.
final class HistoryChoice {

    /// The term of the first leader of a cluster, unless the vote was split.
    private static final long FIRST_TERM = 2;

    private final Parts parts;
    private final String newId;
    private final boolean mayContinue;
    private final List<String> reasons = new ArrayList<>();
    /// The last pieces of this cluster's histories that cannot be continued.
    private final List<Piece> parents = new ArrayList<>();
    private List<Candidate> candidates;
    private Moment now;

    /// The history that the leader will write, continued or new.
    ///
    /// @param earlier the writer of the history's last piece, or this member for a new history
    /// @param reasons why earlier histories are not continued
    /// @param exposedSinceMs without a snapshot, changes from this time on cannot be restored
    record Chosen(HistoryEnd end, Origin earlier, List<String> reasons, long exposedSinceMs) {
    }

    /// @param mayContinue false if another copy of the cluster may write, as after a forced start
    HistoryChoice(Parts parts, RandomGenerator random, boolean mayContinue) {
        this.parts = parts;
        this.newId = History.newId(parts.nowMs(), random.nextInt());
        this.mayContinue = mayContinue;
    }

    /// Lists the target and selects a history. The member catches up after the listing, so that a
    /// deposed leader does not mistake the pieces of its successor for those of another cluster.
    CompletableFuture<Chosen> choose(long term) {
        long index = parts.source().view().appliedIndex();
        return parts.jobs().run(() -> Candidate.find(parts.archive(), index)).thenCompose(found ->
                parts.jobs().await(parts.source().catchUp()).thenCompose(_ -> {
                    ReadView view = parts.source().view();
                    if (view.term() != term) {
                        throw new IllegalStateException("another member leads");
                    }
                    if (found.isEmpty() && term > FIRST_TERM && view.revision() > 1) {
                        reasons.add("there is none, although the cluster is not new; unless the"
                                + " backup was just turned on, check --backup-url");
                    }
                    candidates = found;
                    now = new Moment(view.appliedIndex(), view.revision(), parts.nowMs());
                    return tryFrom(0);
                }));
    }

    private CompletableFuture<Chosen> tryFrom(int position) {
        if (position == candidates.size()) {
            candidates.forEach(this::requireKey);
            return begin();
        }
        Candidate candidate = candidates.get(position);
        Piece last = candidate.last();
        return (last.last() > now.index() ? completedFuture(Fingerprint.UNKNOWN)
                : parts.log().fingerprintAt(last.last())).thenCompose(own -> {
                    Optional<String> obstacle = obstacle(candidate, own);
                    if (obstacle.isPresent()) {
                        reasons.add(last.history() + ": " + obstacle.get());
                        return tryFrom(position + 1);
                    }
                    Header header = candidate.header().orElseThrow();
                    return completedFuture(new Chosen(
                            HistoryEnd.after(last, header.moments().getLast()), header.origin(),
                            List.of(), exposedSinceMs(candidate.beginMs())));
                });
    }

    /// Returns why a history cannot be continued, and records it as a possible parent if it belongs
    /// to this cluster.
    ///
    /// @param own the fingerprint of this member's log at the history's end
    private Optional<String> obstacle(Candidate candidate, long own) {
        Piece last = candidate.last();
        if (last.last() > now.index() || Fingerprint.differ(own, last.fingerprint())) {
            return Optional.of("it is of another cluster");
        }
        boolean proven = own != Fingerprint.UNKNOWN && own == last.fingerprint();
        // Without its log the end of a history is not known, so it must not expire as a parent.
        if (last.kind() != Piece.Kind.SNAPSHOT && (proven || seemsOwn(candidate))) {
            parents.add(last);
        }
        if (!proven) {
            return Optional.of("the log of this member no longer has its end");
        }
        requireKey(candidate);
        candidates.stream().filter(later -> later.beginMs() > last.timeMs())
                .forEach(this::requireKey);
        if (!mayContinue) {
            return Optional.of("another copy of this cluster may write to it");
        }
        if (last.kind() == Piece.Kind.SNAPSHOT) {
            return Optional.of("the target has lost its log");
        }
        return candidate.problem().map(DamagedPiece::getMessage).or(() -> candidate.header()
                .map(header -> HistoryEnd.after(last, header.moments().getLast()))
                .filter(end -> end.isAheadOf(parts.nowMs()))
                .map(_ -> "its time is ahead of this member's clock"));
    }

    /// Guesses whether a history belongs to this cluster when the log cannot prove it. A refounded
    /// or restored cluster may have the same id, but none of its members existed when the old
    /// cluster wrote.
    private boolean seemsOwn(Candidate candidate) {
        return candidate.header().filter(one -> one.origin().clusterId() == clusterId()).isPresent()
                && candidate.last().revision() <= now.revision()
                && candidate.last().timeMs() >= parts.settings().firstStartMs();
    }

    private long clusterId() {
        return parts.source().origin().clusterId();
    }

    /// Refuses to go on if the candidate is encrypted and this member has no key file. Without a
    /// key, a decryption failure can only mean an encrypted piece.
    private void requireKey(Candidate candidate) {
        if (parts.settings().config().keyFile().isEmpty()
                && candidate.problem().filter(DamagedPiece::failedToDecrypt).isPresent()) {
            throw new IllegalStateException("history " + candidate.last().history() + " is"
                    + " encrypted, so nothing is stored in clear; give this member"
                    + " --backup-key-file, or give all members a new --backup-url");
        }
    }

    private CompletableFuture<Chosen> begin() {
        return parts.log().read(1, 1, 1).thenCompose(first -> parts.log().fingerprintAt(now.index())
                .thenApply(print -> {
                    Origin own = parts.source().origin();
                    var notes = new Notes(lineage(!first.isEmpty()), Optional.empty(), 0, 0);
                    return new Chosen(
                            new HistoryEnd(newId, now.index(), print, now, HistoryEnd.NO_HOUR),
                            own.with(own.retentionMs(), notes), reasons,
                            exposedSinceMs(now.timeMs()));
                }));
    }

    /// @param founded whether the log begins with the first entry of the cluster
    private Lineage lineage(boolean founded) {
        boolean forced = !mayContinue && parts.settings().forced();
        Optional<Piece> parent = parents.stream().max(Comparator.comparingLong(Piece::last));
        if (forced || parent.isPresent()) {
            return new Lineage(forced ? Lineage.Kind.FORCED : Lineage.Kind.GAP,
                    parent.map(Piece::history).orElse(""), parent.map(Piece::last).orElse(0L),
                    now.timeMs());
        }
        return parts.settings().restoredFrom()
                .map(mark -> new Lineage(
                        Lineage.Kind.RESTORED, mark.history(), mark.index(), now.timeMs()))
                .orElse(new Lineage(founded ? Lineage.Kind.FOUNDED : Lineage.Kind.EXISTING, "", 0,
                        now.timeMs()));
    }

    /// The time from which the backup's age counts while the history has no snapshot: the end of
    /// the newest history that has one, but at most `beginMs`.
    private long exposedSinceMs(long beginMs) {
        return Math.min(beginMs, candidates.stream().filter(Candidate::hasSnapshot)
                .mapToLong(candidate -> candidate.last().timeMs()).max().orElse(beginMs));
    }
}
