package kv.member.storage.snapshot;

import java.nio.ByteBuffer;
import kv.transport.peer.SnapshotSink;

/// Receives a snapshot that is older than the state of this member. The leader sends one if it does
/// not know this member's position yet. Discards the file, but still passes the message to the Raft
/// core, so that it responds with this member's position.
///
/// @param whole called when the snapshot was received completely
record UnneededSnapshot(Runnable whole) implements SnapshotSink {

    @Override
    public void write(ByteBuffer bytes) {
        bytes.position(bytes.limit());
    }

    @Override
    public void finish() {
        whole.run();
    }

    @Override
    public void abandon(String reason) {
        // The data was not stored, so there is no file to delete.
    }
}
