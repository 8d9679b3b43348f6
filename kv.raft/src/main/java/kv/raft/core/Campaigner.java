package kv.raft.core;

import kv.raft.model.Message.Append;
import kv.raft.model.Message.Heartbeat;
import kv.raft.model.Message.InstallSnapshot;

/// The behaviour that pre-candidates and candidates share: they follow any leader of their term
/// (Raft §5.2), and campaign again if the election timeout passes without one.
sealed interface Campaigner extends Role permits PreCandidate, Candidate {

    /// The member that campaigns.
    Raft raft();

    @Override
    default void tick() {
        raft().elector().campaignOnTimeout();
    }

    @Override
    default void append(Append message) {
        follow().append(message);
    }

    @Override
    default void heartbeat(Heartbeat message) {
        follow().heartbeat(message);
    }

    @Override
    default void installSnapshot(InstallSnapshot message) {
        follow().installSnapshot(message);
    }

    private Role follow() {
        return raft().becomeFollower(raft().term());
    }
}
