package kv.member.backup;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.member.backup.archive.Fingerprint;
import kv.member.backup.archive.LogPiece;
import kv.member.backup.archive.Moment;
import kv.member.backup.archive.Piece;
import kv.store.wal.EncodedEntry;

/// Appends log entries to one backup history, one piece at a time, so that a crash leaves no gap.
/// While the target fails, no entries are buffered; they are read from the log again. Confined to
/// the writer's loop.
final class LogShipping {

    /// The name of this activity in log messages and in [BackupMetrics].
    static final String ACTIVITY = "log";

    private final Parts parts;
    private final HistoryNotes notes;
    private final Moments moments;
    private final Retries retries;
    private HistoryEnd end;
    private boolean busy;
    private boolean over;
    private boolean urgent = true;
    private long nextNs;
    private long awaitedIndex;
    private CompletableFuture<Void> awaited = CompletableFuture.completedFuture(null);

    LogShipping(Parts parts, HistoryEnd end, HistoryNotes notes, Moments moments, Retries retries) {
        this.parts = parts;
        this.notes = notes;
        this.end = end;
        this.moments = moments;
        this.retries = retries;
    }

    HistoryEnd end() {
        return end;
    }

    /// Whether the entries of all moments recorded so far are stored at the target.
    boolean complete() {
        return !end.isNew() && end.index() >= moments.newestIndex();
    }

    /// Whether shipping to this history has stopped, so that a history must be selected again.
    boolean over() {
        return over;
    }

    void stop() {
        over = true;
        awaited.completeExceptionally(new IllegalStateException("the history is not continued"));
    }

    /// Has the next piece stored without waiting for the usual interval.
    void hurry() {
        urgent = true;
    }

    /// Completes when the entries up to an index are stored, and fails if a piece fails.
    CompletableFuture<Void> reach(long index) {
        awaitedIndex = index;
        awaited = new CompletableFuture<>();
        if (over) {
            stop();
        }
        return awaited;
    }

    /// @param leads whether this member still leads, and so can know that the cluster is idle
    void turn(long nowNs, boolean leads) {
        if (end.index() >= awaitedIndex) {
            awaited.complete(null);
        }
        if (busy || over || !retries.allowed(nowNs)) {
            return;
        }
        long last = Math.min(moments.newestIndex(), parts.source().durableIndex());
        if (end.isAheadOf(parts.nowMs())) {
            stop();
        } else if (end.isNew() || leads && complete() && needsSignOfLife()) {
            ship(CompletableFuture.completedFuture(idlePiece()));
        } else if (last > end.index() && (urgent || nowNs - nextNs >= 0 || !awaited.isDone())) {
            urgent = false;
            // The rest of the allowed lag is left for storing the piece, or for an election.
            nextNs = nowNs + TimeUnit.MILLISECONDS.toNanos(
                    parts.settings().config().maxLagMs() * 2 / 5);
            ship(parts.log().read(end.index() + 1, last, parts.settings().pieceBytes())
                    .thenApply(entries -> piece(entries, last)));
        } else if (complete()) {
            retries.succeeded(); // the piece of a failed write may have arrived
        }
    }

    /// Whether an empty piece is due. An idle cluster stores one each hour, which tests the target
    /// and shows other writers that the history is in use.
    private boolean needsSignOfLife() {
        return parts.nowMs() / Piece.HOUR_MS > end.hour()
                && parts.source().view().appliedIndex() == end.moment().index();
    }

    private LogPiece idlePiece() {
        Moment stored = end.moment();
        return describe(List.of(), end.isNew() ? List.of(stored) : List.of(stored, new Moment(
                stored.index(), stored.revision(), Math.max(parts.nowMs(), stored.timeMs()))));
    }

    private LogPiece piece(List<EncodedEntry> entries, long wanted) {
        if (entries.isEmpty()) {
            stop();
            throw new IllegalStateException(
                    "the log no longer has entry " + (end.index() + 1) + ", which is not stored");
        }
        long last = entries.getLast().index();
        if (last < wanted) {
            hurry();
        }
        return describe(entries, moments.between(end.moment(), last));
    }

    private LogPiece describe(List<EncodedEntry> entries, List<Moment> among) {
        Moment newest = among.getLast();
        Piece.Kind kind = newest.timeMs() / Piece.HOUR_MS == end.hour()
                ? Piece.Kind.LOG : Piece.Kind.FIRST_LOG_OF_HOUR;
        Piece piece = new Piece(end.history(), kind, end.index() + 1, end.index() + entries.size(),
                newest.revision(), newest.timeMs(), Fingerprint.after(end.fingerprint(), entries));
        return new LogPiece(piece, notes.origin(), among, end.fingerprint(), entries);
    }

    private void ship(CompletableFuture<LogPiece> prepared) {
        busy = true;
        prepared.thenCompose(log -> parts.jobs().run(() -> {
            parts.archive().writeLog(log);
            return HistoryEnd.after(log);
        })).whenComplete((stored, failure) -> {
            busy = false;
            if (failure == null) {
                end = stored;
                moments.forgetUpTo(stored.index());
                retries.succeeded();
            } else {
                failed(failure);
            }
        });
    }

    private void failed(Throwable failure) {
        retries.failed(failure);
        awaited.completeExceptionally(failure);
        hurry();
        if (end.isNew()) {
            stop(); // the same outage may have hidden a history that can be continued
        }
    }
}
