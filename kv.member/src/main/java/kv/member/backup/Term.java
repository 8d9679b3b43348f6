package kv.member.backup;

import java.util.random.RandomGenerator;
import kv.member.backup.archive.Lineage;
import kv.member.backup.archive.Moment;
import kv.member.log.Log;
import kv.store.mvcc.ReadView;

/// Writes the backup during one Raft term in which this member leads. Confined to the writer's
/// loop.
///
/// It keeps running after the leadership is lost, until the entries of the term are stored: if the
/// other members are lost, nobody else will store them.
final class Term {

    private static final Log LOG = Log.of(Term.class);

    private final Parts parts;
    private final long number;
    private final RandomGenerator random;
    private final Moments moments = new Moments();
    private final Retries retries;
    private boolean mayContinue;
    private boolean choosing;
    private boolean reported;
    private long exposedSinceMs;
    /// The selected history, until its first piece is stored and the selection is logged; otherwise
    /// null.
    private HistoryChoice.Chosen unreported;
    /// Null while no history is selected, like `maintenance`.
    private LogShipping shipping;
    private Upkeep upkeep;

    /// @param mayContinue whether the first selection may continue an existing history
    Term(Parts parts, long number, RandomGenerator random, boolean mayContinue) {
        this.parts = parts;
        this.number = number;
        this.random = random;
        this.mayContinue = mayContinue;
        retries = new Retries(parts, LogShipping.ACTIVITY, parts.settings().config().maxLagMs());
    }

    long number() {
        return number;
    }

    /// Whether the next term may continue a history.
    boolean mayContinue() {
        return mayContinue;
    }

    /// Whether all entries applied in this term can be restored from the backup.
    boolean complete() {
        return shipping != null && shipping.complete() && upkeep.chain().restorable();
    }

    /// Whether another leader has taken over, and nothing is left that can be stored now.
    boolean over() {
        return parts.source().view().term() != number
                && (shipping == null || shipping.complete() || retries.failing());
    }

    void hurry() {
        retries.hurry();
        if (shipping != null) {
            shipping.hurry();
        }
    }

    /// Requests a snapshot. Does nothing while no history is selected, because a history without an
    /// intact snapshot gets one anyway.
    void orderSnapshot() {
        if (upkeep != null) {
            upkeep.orderSnapshot();
        }
    }

    void turn(long nowNs) {
        boolean leads = parts.source().leadingTerm() == number;
        ReadView view = parts.source().view();
        if (view.term() == number) {
            moments.note(new Moment(view.appliedIndex(), view.revision(), parts.nowMs()));
        }
        if (shipping != null && shipping.over()) {
            mayContinue &= !upkeep.foundForeignPieces();
            stop();
        }
        if (shipping == null) {
            if (leads && !choosing && retries.allowed(nowNs)) {
                choose();
            }
            return;
        }
        shipping.turn(nowNs, leads);
        HistoryEnd end = shipping.end();
        if (end.isNew()) {
            return;
        }
        report();
        if (leads) {
            upkeep.turn(nowNs);
        }
        showAge(end);
    }

    private void showAge(HistoryEnd end) {
        if (upkeep.chain().restorable()) {
            parts.metrics().restorable(
                    shipping.complete() ? parts.nowMs() : moments.currentUntilMs(end.moment()),
                    end.moment().revision());
        } else if (upkeep.chain().known()) {
            parts.metrics().noSnapshot(exposedSinceMs);
        }
    }

    private void choose() {
        choosing = true;
        new HistoryChoice(parts, random, mayContinue).choose(number)
                .whenComplete((chosen, failure) -> {
                    choosing = false;
                    if (failure == null) {
                        unreported = chosen;
                        exposedSinceMs = chosen.exposedSinceMs();
                        moments.forgetUpTo(chosen.end().moment().index());
                        var notes = new HistoryNotes(parts, chosen.earlier());
                        shipping = new LogShipping(parts, chosen.end(), notes, moments, retries);
                        upkeep = new Upkeep(parts, shipping, notes);
                    } else if (parts.source().leadingTerm() == number) {
                        retries.failed(failure);
                    }
                });
    }

    private void report() {
        if (unreported == null) {
            return;
        }
        HistoryEnd end = unreported.end();
        boolean planned = unreported.reasons().isEmpty()
                || unreported.earlier().notes().lineage().kind() == Lineage.Kind.FORCED;
        if (!end.isNew() || planned && !reported) {
            LOG.info(end.isNew() ? "began a history of the backup" : "continuing the backup",
                    "history", end.history(), "index", end.index());
        } else {
            parts.metrics().gap();
            LOG.warn("the backup has a gap: began a new history, which can be restored once its"
                    + " first snapshot is stored", "history", end.history(), "index", end.index(),
                    "earlier-histories", unreported.reasons());
        }
        unreported = null;
        reported = true;
        mayContinue = true;
    }

    /// Stops writing to the current history. A piece that is being uploaded may still arrive.
    void stop() {
        if (shipping != null) {
            upkeep.stop();
            shipping.stop();
            shipping = null;
            upkeep = null;
        }
    }
}
