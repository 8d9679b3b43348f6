package kv.member.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import kv.member.backup.archive.DamagedPiece;
import kv.member.backup.archive.Fingerprint;
import kv.member.backup.archive.Header;
import kv.member.backup.archive.History;
import kv.member.backup.archive.Moment;
import kv.member.backup.archive.Piece;
import kv.store.mvcc.ReadView;

/// Finds the history that a leader continues: one whose end is in the leader's own log. Without
/// that proof it begins another, because the history may be of a cluster with the same id and a
/// different past. Confined to the writer's loop, apart from the listing.
final class HistoryChoice {

    /// So many of the newest histories are tried, and so many of the nearest below the own index.
    private static final int MAX_CANDIDATES = 3;

    private final Parts parts;
    private final String newId;
    private final boolean mayContinue;
    private final List<String> reasons = new ArrayList<>();
    /// The end of the newest history with a snapshot.
    private OptionalLong earlierEndMs = OptionalLong.empty();

    /// The result.
    ///
    /// @param restorable whether the history has a snapshot
    /// @param reasons why earlier histories are not continued
    /// @param exposedSinceMs without a snapshot, changes from this time on cannot be restored
    record Chosen(HistoryEnd end, boolean restorable, List<String> reasons, long exposedSinceMs) {
    }

    private record Candidate(Piece last, boolean restorable, long beginMs) {
    }

    /// Why a history cannot be continued.
    private static final class Unfit extends RuntimeException {

        private static final long serialVersionUID = 1L;

        Unfit(String reason) {
            super(reason);
        }
    }

    /// @param mayContinue false for a forced cluster, whose original may still write
    HistoryChoice(Parts parts, RandomGenerator random, boolean mayContinue) {
        this.parts = parts;
        this.newId = History.newId(parts.nowMs(), random.nextInt());
        this.mayContinue = mayContinue;
    }

    /// After the listing the member catches up, so a deposed leader does not mistake the pieces of
    /// its successor for those of another cluster.
    CompletableFuture<Chosen> choose(long term) {
        long index = parts.source().view().appliedIndex();
        return parts.jobs().run(() -> candidates(index)).thenCompose(candidates ->
                parts.jobs().await(parts.source().catchUp()).thenCompose(_ -> {
                    ReadView view = parts.source().view();
                    if (view.term() != term) {
                        throw new IllegalStateException("another member leads");
                    }
                    earlierEndMs = candidates.stream().filter(Candidate::restorable)
                            .mapToLong(candidate -> candidate.last().timeMs()).max();
                    return tryNext(candidates,
                            new Moment(view.appliedIndex(), view.revision(), parts.nowMs()));
                }));
    }

    private List<Candidate> candidates(long ownIndex) throws IOException {
        List<History> all = parts.archive().catalog().stream()
                .filter(history -> !history.logs().isEmpty()).toList();
        List<History> nearest = all.stream()
                .filter(history -> history.logs().getLast().last() <= ownIndex)
                .sorted(Comparator.comparingLong(history -> -history.logs().getLast().last()))
                .limit(MAX_CANDIDATES).toList();
        List<Candidate> candidates = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            History history = all.get(i);
            if (i >= all.size() - MAX_CANDIDATES || nearest.contains(history)) {
                candidates.add(new Candidate(lastPiece(history), !history.snapshots().isEmpty(),
                        history.logs().getFirst().timeMs()));
            }
        }
        candidates.sort(Comparator.comparing(Candidate::restorable)
                .thenComparingLong(candidate -> candidate.last().last()).reversed());
        return candidates;
    }

    /// Looks into two hours: a deposed leader may have begun the newest one with older entries.
    private Piece lastPiece(History history) throws IOException {
        List<Piece> pieces = new ArrayList<>(history.logs());
        List<Long> hours = pieces.stream().map(Piece::hour).distinct()
                .sorted(Comparator.reverseOrder()).limit(2).toList();
        for (long hour : hours) {
            pieces.addAll(parts.archive().restOfHour(history.logs().stream()
                    .filter(first -> first.hour() == hour).findFirst().orElseThrow()));
        }
        return pieces.stream()
                .max(Comparator.comparingLong(Piece::last).thenComparingLong(Piece::timeMs))
                .orElseThrow();
    }

    private CompletableFuture<Chosen> tryNext(List<Candidate> candidates, Moment now) {
        if (candidates.isEmpty()) {
            return parts.log().fingerprintAt(now.index()).thenApply(print -> new Chosen(
                    new HistoryEnd(newId, now.index(), print, now, HistoryEnd.NO_HOUR), false,
                    reasons, exposedSinceMs(now.timeMs())));
        }
        Candidate candidate = candidates.removeFirst();
        return prove(candidate.last(), now)
                .thenApply(end -> new Chosen(end, candidate.restorable(), List.of(),
                        exposedSinceMs(candidate.beginMs())))
                .exceptionallyCompose(failure -> {
                    if (!(failure.getCause() instanceof Unfit unfit)) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    reasons.add(candidate.last().history() + ": " + unfit.getMessage());
                    return tryNext(candidates, now);
                });
    }

    private long exposedSinceMs(long beginMs) {
        return Math.min(beginMs, earlierEndMs.orElse(beginMs));
    }

    private CompletableFuture<HistoryEnd> prove(Piece last, Moment now) {
        return completedFuture(last.last()).thenCompose(index -> {
            require(mayContinue, "this cluster was forced");
            require(index <= now.index(), "it is of another cluster");
            return parts.log().fingerprintAt(index);
        }).thenCompose(own -> {
            require(own != Fingerprint.UNKNOWN && last.fingerprint() != Fingerprint.UNKNOWN,
                    "the log of this member no longer has its end");
            require(own == last.fingerprint(), "it is of another cluster");
            return parts.jobs().run(() -> header(last));
        }).thenApply(header -> {
            HistoryEnd end = HistoryEnd.after(last, header.moments().getLast());
            require(!end.isAheadOf(parts.nowMs()), "its time is ahead of this member's clock");
            return end;
        });
    }

    /// Reading it shows that this member has the history's key and format.
    private Header header(Piece piece) throws IOException {
        try {
            return parts.archive().header(piece);
        } catch (DamagedPiece unreadable) {
            throw new Unfit(unreadable.getMessage());
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new Unfit(otherwise);
        }
    }
}
