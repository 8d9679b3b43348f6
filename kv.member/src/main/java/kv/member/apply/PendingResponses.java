package kv.member.apply;

import java.util.ArrayList;
import kv.member.command.PendingProposal;
import kv.member.loop.Outbox;

/// Completed proposals whose responses wait until the state with their changes is published.
/// Confined to kvd-apply.
final class PendingResponses {

    private final ArrayList<PendingProposal> ready = new ArrayList<>();
    private final Outbox outbox = new Outbox();

    /// Adds a completed proposal.
    void add(PendingProposal proposal) {
        ready.add(proposal);
    }

    /// Passes the responses to the event loops of their calls. Called after the state is published.
    void release() {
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
