package kv.simulation.plant;

import java.util.function.Consumer;
import kv.member.ConsensusInterceptor;
import kv.member.consensus.RaftOutputs;
import kv.member.consensus.command.PendingProposal;
import kv.simulation.checker.LeaseTimeChecker;
import kv.simulation.checker.MemberObserver;

/// Combines the checkers with a planted bug. The checkers see the outputs of the Raft core before
/// the bug changes them, and the messages after it.
///
/// @param checkers the checkers
/// @param plant the planted bug
/// @param leases sees the proposals
public record PlantedInterceptor(MemberObserver checkers, PlantedBug plant,
        LeaseTimeChecker leases) implements ConsensusInterceptor {

    @Override
    public RaftOutputs outputs(RaftOutputs real) {
        return checkers.outputs(plant.outputs(checkers.sending(real)));
    }

    @Override
    public Consumer<PendingProposal> proposals(Consumer<PendingProposal> real) {
        Consumer<PendingProposal> checked = leases::onProposal;
        return checked.andThen(real);
    }
}
