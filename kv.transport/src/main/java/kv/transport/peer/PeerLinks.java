package kv.transport.peer;

import java.net.URI;
import java.util.List;
import java.util.OptionalDouble;
import kv.api.pb.raftpb.Message;

/// Sends messages to the other members. Any thread; no method blocks.
///
/// Messages may be lost, repeated and reordered. If a peer reads too slowly, its messages are
/// dropped and it is reported as unreachable; the other peers are not affected.
public interface PeerLinks extends AutoCloseable {

    /// Enqueues each message for its receiver. Messages to unknown members are dropped.
    void send(List<Message> messages);

    /// Enqueues a proposal that has a term, if its receiver has declared for the present connection
    /// that it [takes such proposals][PeerEvents#takesTermProposals()]. The message is lost with
    /// that connection, because the next one may lead to etcd, which such a message can crash.
    /// A closed connection counts as the present one until the member is [reached][#reaches] again.
    ///
    /// @return false if there is no such connection; nothing was sent then
    default boolean sendTermProposal(Message proposal) {
        return false;
    }

    /// Like [#sendTermProposal], but also tells if the connection had closed before the call.
    default TermProposalResult offerTermProposal(Message proposal) {
        return sendTermProposal(proposal)
                ? TermProposalResult.TAKEN : TermProposalResult.UNSUPPORTED;
    }

    /// Sends a snapshot to the receiver named in its header, on a separate connection. The transfer
    /// fails if the receiver is unknown or too many snapshots are being sent.
    default void sendSnapshot(SnapshotSource snapshot) {
        snapshot.end(false, "there is no way to the member");
    }

    /// Connects to a member, or updates its URLs.
    void connect(long id, List<URI> urls);

    /// Closes the connections to a member and removes its state.
    void disconnect(long id);

    /// Returns the time since which a member has been reachable.
    ///
    /// @return a value of [System#nanoTime()]; [#NEVER] if it is not reachable
    long activeSinceNs(long id);

    /// The result of [#activeSinceNs(long)] for an unreachable member.
    long NEVER = Long.MAX_VALUE;

    /// Whether messages are likely to reach a member. This can be true even if this member cannot
    /// connect to it, because the other member may have opened the streams itself.
    default boolean reaches(long id) {
        return activeSinceNs(id) != NEVER;
    }

    /// The members that are reachable only over older connections.
    default List<ConnectionFault> connectionFaults() {
        return List.of();
    }

    /// The number of reachable members.
    int active();

    /// The round-trip time of recent probes in seconds, if the last one was answered.
    OptionalDouble roundTripSeconds(long id);

    /// Closes all connections.
    @Override
    void close();
}
