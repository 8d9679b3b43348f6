package kv.member.storage.snapshot;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import kv.transport.peer.SnapshotSink;
import org.junit.jupiter.api.Test;

class LearnerSnapshotLimitTest implements SnapshotSink {

    private final LearnerSnapshotLimit limit = new LearnerSnapshotLimit();
    private boolean full;

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        finish();
    }

    @Override
    public void finish() throws IOException {
        if (full) {
            throw new IOException("No space left on device");
        }
    }

    @Override
    public void abandon(String reason) {
        // nothing was stored
    }

    private SnapshotSink open() throws IOException {
        return limit.open(() -> this);
    }

    private void failTwice() throws IOException {
        full = true;
        assertThrows(IOException.class, () -> open().write(ByteBuffer.allocate(1)));
        assertThrows(IOException.class, open()::finish);
    }

    @Test
    void onlyThreeFailuresInARowStopTheLearner() throws IOException {
        failTwice();
        full = false;
        open().finish();
        failTwice();
        open().abandon("the connection broke");
        assertFalse(limit.reached().isDone());

        assertThrows(IOException.class, open()::finish);
        assertTrue(limit.reached().isDone());
    }

    @Test
    void aSinkThatCannotBeOpenedCounts() throws IOException {
        failTwice();
        assertThrows(IOException.class, () -> limit.open(() -> {
            throw new IOException("No space left on device");
        }));
        assertTrue(limit.reached().isDone());
    }
}
