package kv.member.consensus.apply;

import java.util.ArrayList;
import java.util.function.LongSupplier;
import kv.member.consensus.command.ApplyTurnTimes;
import kv.member.consensus.command.PendingProposal;
import kv.member.loop.Outbox;

/// Completed proposals whose responses wait until the state with their changes is published.
/// Confined to kvd-apply.
final class PendingResponses {

    private final ArrayList<PendingProposal> ready = new ArrayList<>();
    private final Outbox outbox = new Outbox();
    private final LongSupplier nowNs;
    /// Null between two turns.
    private ApplyTurnTimes turn;
    private long lastStartNs;
    private boolean behind;

    PendingResponses(LongSupplier nowNs) {
        this.nowNs = nowNs;
    }

    /// Called before each entry. Entries that were committed during the last turn have waited for
    /// it, so it counts as their time too.
    void applying() {
        if (turn == null) {
            long startNs = nowNs.getAsLong();
            turn = new ApplyTurnTimes(behind ? lastStartNs : startNs);
            lastStartNs = startNs;
        }
    }

    /// How long the current turn has been running; 0 between two turns.
    long turnAgeNs() {
        return turn == null ? 0 : nowNs.getAsLong() - lastStartNs;
    }

    /// Adds a completed proposal.
    void add(PendingProposal proposal) {
        proposal.appliedIn(turn);
        ready.add(proposal);
    }

    /// Passes the responses to the event loops of their calls. Called after the state is published.
    ///
    /// @param more whether committed entries wait
    void release(boolean more) {
        long publishedNs = nowNs.getAsLong();
        turn.onPublished(publishedNs);
        turn = null;
        behind = more;
        for (PendingProposal proposal : ready) {
            outbox.add(proposal.loop(), proposal);
        }
        ready.clear();
    }

    /// The queue for everything that kvd-apply sends to event loops.
    Outbox outbox() {
        return outbox;
    }
}
