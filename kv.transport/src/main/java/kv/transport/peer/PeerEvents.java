package kv.transport.peer;

import java.io.IOException;
import kv.api.pb.raftpb.Message;

/// Callbacks of the peer links. Called on event loops, so they must not block.
public interface PeerEvents {

    /// Called when a message from a peer has arrived.
    ///
    /// @param message the decoded message; its content is not validated
    /// @param taken must be called when the message is no longer in memory. Until then its size
    ///         counts towards the limit at which reading from that peer pauses
    void received(Message message, Runnable taken);

    /// Called when a peer starts to send a snapshot, on a separate thread that may block.
    ///
    /// @param header the raft message that announces the snapshot; its content is not validated
    /// @return the receiver of the database
    /// @throws IOException if the snapshot is refused; the message is the reason
    default SnapshotSink snapshot(Message header) throws IOException {
        throw new IOException("this member does not accept snapshots");
    }

    /// Whether this member takes a snapshot in the form of [SnapshotSource#rows()].
    default boolean takesSnapshotRows() {
        return false;
    }

    /// Like [#snapshot], for a snapshot in the form of [SnapshotSource#rows()].
    ///
    /// @throws IOException if the snapshot is refused; the message is the reason
    default SnapshotSink snapshotRows(Message header) throws IOException {
        throw new IOException("this member accepts snapshots only as database files");
    }

    /// Whether this member takes proposals that have a term: it appends them only as the leader of
    /// that term, and never passes them on.
    default boolean takesTermProposals() {
        return false;
    }

    /// Whether the member `id` was removed from the cluster. Ids are never used again.
    boolean removed(long id);

    /// Called when a message to the member `id` was certainly lost.
    void unreachable(long id);

    /// Called when all streams to and from the member `id` have closed and it has refused a new
    /// connection, so that its process has most likely ended. Follows its last message.
    default void gone(long id) {
        // A timeout finds that too.
    }

    /// Called when a peer reports that this member was removed from the cluster.
    void expelled();
}
