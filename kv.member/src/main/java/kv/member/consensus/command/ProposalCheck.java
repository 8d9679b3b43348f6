package kv.member.consensus.command;

import kv.api.pb.etcdserverpb.InternalRaftRequest;

/// Keeps entries out of the log that another member would misread. Any thread.
public interface ProposalCheck {

    /// Lets every proposal pass unchanged.
    ProposalCheck NONE = new ProposalCheck() {
        @Override
        public void admit(InternalRaftRequest.Builder command) {
            // all members understand every command
        }

        @Override
        public void admitLearner() {
            // all members accept another learner
        }
    };

    /// Checks a command that has its header, and adds what older members need to read it.
    ///
    /// @throws kv.api.KvException if the command cannot be written so that all members apply it
    ///     alike
    void admit(InternalRaftRequest.Builder command);

    /// Checks that a learner may be added.
    ///
    /// @throws kv.api.KvException if only some members would accept the addition
    void admitLearner();
}
