package kv.transport.peer;

import java.util.Iterator;
import java.util.Optional;
import kv.api.pb.raftpb.Message;

/// A snapshot to send. Called by one thread at a time, which may block. [#end] is always called,
/// once and last.
public interface SnapshotSource {

    /// The raft message that is sent before the database.
    Message header();

    /// Prepares the database for reading, which may take long.
    ///
    /// @return its length in bytes
    long open();

    /// Reads the next bytes of the database.
    ///
    /// @return the number of bytes; less than the length of `target` only at the end
    int read(byte[] target);

    /// The same state as pieces of compressed rows, which are read only on demand. They are sent
    /// instead of the database if the receiver takes them. By default there are none.
    default Optional<Iterator<byte[]>> rows() {
        return Optional.empty();
    }

    /// Whether reading the state failed only because the storage engine was closed.
    boolean isClosed(RuntimeException failure);

    /// Called when the transfer has ended.
    ///
    /// @param arrived whether the receiver has loaded the snapshot
    /// @param reason the error if it has not
    void end(boolean arrived, String reason);
}
