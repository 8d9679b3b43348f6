package kv.plugin.protocol.http2.connection;

import kv.api.spi.memory.MemoryBudget;
import kv.transport.netty.Tally;

/// Counts the response bytes that are queued in the streams of a connection. Confined to the
/// connection's event loop.
final class QueuedBytes {

    private final MemoryBudget responses;
    private final Tally heldBytes;
    private long sendableBytes;

    QueuedBytes(MemoryBudget responses) {
        this.responses = responses;
        heldBytes = new Tally(responses);
    }

    /// Called after the queue or the window of a stream has changed.
    void onStreamChange(Sending sending) {
        heldBytes.add(sending.heldChange());
        sendableBytes += sending.permittedChange();
    }

    /// The queued bytes that the flow-control windows of their streams permit to send.
    long sendableBytes() {
        return sendableBytes;
    }

    /// Whether the queued bytes hold memory that other responses wait for.
    boolean holdsScarceMemory() {
        return heldBytes.blocks();
    }

    /// Whether the queued bytes hold memory while the response budget of all connections is
    /// overdrawn.
    boolean holdsOverdrawnMemory() {
        return heldBytes.counts() && responses.overdrawn();
    }
}
