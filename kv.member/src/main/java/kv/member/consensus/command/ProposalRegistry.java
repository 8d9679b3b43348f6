package kv.member.consensus.command;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// The proposals in flight, by request id. Any thread.
public final class ProposalRegistry {

    private final ConcurrentHashMap<Long, PendingProposal> waiting = new ConcurrentHashMap<>();
    private final ProposalBudget budget;

    /// @param budget releases the bytes of a proposal that leaves the registry
    public ProposalRegistry(ProposalBudget budget) {
        this.budget = budget;
    }

    /// The limit for proposals in flight, where each one reserves its bytes.
    public ProposalBudget budget() {
        return budget;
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
        budget.release(proposal.payload().sizeBytes());
        return proposal.claim() ? proposal : null;
    }

    /// Removes all proposals that have timed out. Those that are bound to a leader's term end with
    /// it instead: a series of long entries could make each attempt time out before its turn.
    public List<PendingProposal> takeExpired(long nowNs) {
        List<PendingProposal> expired = new ArrayList<>();
        for (PendingProposal proposal : waiting.values()) {
            if (proposal.leaderTerm() == 0 && proposal.deadlineNs() - nowNs <= 0) {
                PendingProposal taken = take(proposal.id());
                if (taken != null) {
                    expired.add(taken);
                }
            }
        }
        return expired;
    }

    /// Calls `each` with every proposal.
    public void forEach(Consumer<PendingProposal> each) {
        waiting.values().forEach(each);
    }

    /// Removes and returns all proposals. Called at shutdown.
    public List<PendingProposal> takeAll() {
        List<PendingProposal> all = new ArrayList<>();
        for (PendingProposal proposal : List.copyOf(waiting.values())) {
            PendingProposal taken = take(proposal.id());
            if (taken != null) {
                all.add(taken);
            }
        }
        return all;
    }

    /// The number of proposals in flight.
    public int size() {
        return waiting.size();
    }
}
