package kv.member.cluster.peer;

/// A raft message from the network that violates the protocol.
public final class BadMessage extends Exception {

    private static final long serialVersionUID = 1L;

    /// @param reason what is wrong with the message
    public BadMessage(String reason) {
        super(reason, null, false, false);
    }
}
