package kv.member.consensus.command;

import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// The proposals in flight, by request id. Any thread.
public final class ProposalRegistry {

    private final ConcurrentHashMap<Long, PendingProposal> waiting = new ConcurrentHashMap<>();
    private final WriteAdmission admission;

    /// @param admission releases the bytes of a proposal that leaves the registry
    public ProposalRegistry(WriteAdmission admission) {
        this.admission = admission;
    }

    /// Admits the proposals, and counts their bytes.
    public WriteAdmission admission() {
        return admission;
    }

    /// Adds a proposal whose bytes are reserved.
    public void add(PendingProposal proposal) {
        waiting.put(proposal.id(), proposal);
    }

    /// Removes a proposal and claims it.
    ///
    /// @return the proposal; null if there is none with this id, or if it was claimed before
    public PendingProposal take(long id) {
        PendingProposal proposal = waiting.remove(id);
        if (proposal == null) {
            return null;
        }
        admission.release(proposal.payload().sizeBytes());
        return proposal.claim() ? proposal : null;
    }

    /// Whether a proposal is in flight. It may have timed out.
    public boolean contains(long id) {
        return waiting.containsKey(id);
    }

    /// Calls `each` with every proposal.
    public void forEach(Consumer<PendingProposal> each) {
        waiting.values().forEach(each);
    }

    /// The number of proposals in flight.
    public int size() {
        return waiting.size();
    }
}
