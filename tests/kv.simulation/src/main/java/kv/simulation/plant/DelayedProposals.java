package kv.simulation.plant;

import java.util.ArrayDeque;
import java.util.function.Consumer;
import kv.member.consensus.command.PendingProposal;

/// Delays proposals that are only valid in one leader's term. When there are more proposals, passes
/// them on as valid in any term.
final class DelayedProposals implements Consumer<PendingProposal> {

    private static final int MORE = 6;

    private final Consumer<PendingProposal> real;
    private final ArrayDeque<PendingProposal> held = new ArrayDeque<>();
    private int proposed;

    DelayedProposals(Consumer<PendingProposal> real) {
        this.real = real;
    }

    @Override
    public void accept(PendingProposal proposal) {
        if (proposal.leaderTerm() != 0) {
            proposal.bindTo(0);
            held.add(proposal);
        } else {
            real.accept(proposal);
        }
        if (++proposed % MORE == 0) {
            held.forEach(real);
            held.clear();
        }
    }
}
