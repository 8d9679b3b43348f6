package kv.transport.peer;

/// The result of [PeerLinks#offerTermProposal].
public enum TermProposalResult {

    /// The proposal may arrive or be lost, so it must not be offered again in its term.
    TAKEN,

    /// Nothing was sent, because the stream that took such proposals has closed. The proposal may
    /// be offered again when the receiver is [reached][PeerLinks#reaches].
    STREAM_CLOSED,

    /// Nothing was sent, because the receiver has not declared that it takes such proposals.
    UNSUPPORTED
}
