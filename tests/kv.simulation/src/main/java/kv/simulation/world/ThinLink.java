package kv.simulation.world;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/// A machine's outgoing link of limited bandwidth. Its streams send a packet each in turn, as TCP
/// connections roughly do, and each stream keeps the order of its messages.
final class ThinLink {

    private static final int PACKET_BYTES = 16 << 10;

    private final Timeline timeline;
    private final long bytesPerSecond;
    /// The streams that have messages, in the order of their turns. The first one is sending.
    private final SequencedMap<Object, Queue<Transfer>> streams = new LinkedHashMap<>();

    private static final class Transfer {
        private final Runnable sent;
        private long leftBytes;

        Transfer(long bytes, Runnable sent) {
            this.leftBytes = bytes;
            this.sent = sent;
        }
    }

    ThinLink(Timeline timeline, long bytesPerSecond) {
        this.timeline = timeline;
        this.bytesPerSecond = bytesPerSecond;
    }

    /// Queues a message, and runs `sent` when its last byte has left.
    void send(Object stream, long bytes, Runnable sent) {
        boolean idle = streams.isEmpty();
        streams.computeIfAbsent(stream, _ -> new ArrayDeque<>()).add(new Transfer(bytes, sent));
        if (idle) {
            beginPacket();
        }
    }

    private void beginPacket() {
        Transfer transfer = streams.firstEntry().getValue().element();
        long bytes = Math.min(PACKET_BYTES, transfer.leftBytes);
        transfer.leftBytes -= bytes;
        timeline.after(TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond, this::endPacket);
    }

    private void endPacket() {
        var stream = streams.pollFirstEntry();
        Queue<Transfer> transfers = stream.getValue();
        if (transfers.element().leftBytes == 0) {
            transfers.remove().sent.run();
        }
        if (!transfers.isEmpty()) {
            streams.putLast(stream.getKey(), transfers);
        }
        if (!streams.isEmpty()) {
            beginPacket();
        }
    }
}
