package kv.member;

import java.util.function.Consumer;
import kv.member.consensus.RaftOutputs;
import kv.member.consensus.command.PendingProposal;

/// Observes and changes what goes into and out of the consensus of a member. Used by simulations
/// only; no setting of the server installs one.
public interface ConsensusInterceptor {

    /// Passes everything on unchanged.
    ConsensusInterceptor NONE = new ConsensusInterceptor() {
    };

    /// Wraps the receiver of everything that kvd-raft sends out.
    ///
    /// @param real the receiver that the member uses
    default RaftOutputs outputs(RaftOutputs real) {
        return real;
    }

    /// Wraps the receiver of proposals, which any thread may call.
    ///
    /// @param real the receiver that the member uses
    default Consumer<PendingProposal> proposals(Consumer<PendingProposal> real) {
        return real;
    }
}
