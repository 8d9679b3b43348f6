package kv.simulation.world;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import kv.transport.peer.SnapshotSink;
import kv.transport.peer.SnapshotSource;

/// Transfers a snapshot from one machine to another in chunks. It arrives, is rejected, or fails
/// with the connection.
final class SnapshotTransfer {

    private static final int PIECE_BYTES = 500;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private final SimulatedNetwork network;
    private final SimulatedLinks from;
    private final int to;
    private final SnapshotSource source;
    private byte[] content;
    private SnapshotSink sink;
    private boolean ended;

    SnapshotTransfer(SimulatedNetwork network, SimulatedLinks from, int to, SnapshotSource source) {
        this.network = network;
        this.from = from;
        this.to = to;
        this.source = source;
    }

    void begin() {
        try {
            ByteArrayOutputStream rows = new ByteArrayOutputStream();
            source.rows().orElseThrow().forEachRemaining(rows::writeBytes);
            content = network.arriving(rows.toByteArray());
        } catch (IllegalStateException closed) {
            end(false, closed.toString());
            return;
        }
        network.later(from.machine(), TIMEOUT_NS, () -> end(false, "no answer"));
        network.later(to, this::receive);
    }

    private void receive() {
        try {
            sink = network.events(to).snapshotRows(source.header());
        } catch (IOException refused) {
            answer(false, refused.getMessage());
            return;
        }
        take(0);
    }

    private void take(int offset) {
        if (!network.goesOn(from, to)) {
            sink.abandon("the connection is lost");
            answer(false, "the connection is lost");
            return;
        }
        int length = Math.min(PIECE_BYTES, content.length - offset);
        try {
            sink.write(ByteBuffer.wrap(content, offset, length));
        } catch (IOException refused) {
            sink.abandon(refused.getMessage());
            answer(false, refused.getMessage());
            return;
        }
        if (offset + length < content.length) {
            network.later(to, () -> take(offset + length));
        } else {
            finish();
        }
    }

    private void finish() {
        try {
            sink.finish();
            answer(true, "");
        } catch (IOException refused) {
            answer(false, refused.getMessage());
        }
    }

    private void answer(boolean arrived, String reason) {
        network.later(from.machine(), () -> end(arrived, reason));
    }

    private void end(boolean arrived, String reason) {
        if (!ended) {
            ended = true;
            network.trace("snapshot from m" + from.machine() + " to m" + to + ": "
                    + (arrived ? "arrived" : reason));
            source.end(arrived, reason);
        }
    }
}
