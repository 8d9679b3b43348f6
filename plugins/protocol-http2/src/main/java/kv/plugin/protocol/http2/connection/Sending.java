package kv.plugin.protocol.http2.connection;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Deque;
import kv.api.shedding.ServiceOrder;
import kv.plugin.protocol.http2.header.Fields;

/// The send side of one stream: its flow-control window, the queued bytes, and what ends the
/// response after them. Confined to the connection's event loop.
final class Sending {

    /// The heap of a queued piece besides its bytes.
    private static final int PIECE_BYTES = 96;

    /// For [SendOrder]: the entry of a large response with a deadline, and whether it goes first.
    ServiceOrder.Waiting<Stream> entry;
    boolean chosen;
    /// Size of the send window in bytes. It becomes negative if the client lowers its initial
    /// window size.
    private long window;
    private Deque<ByteBuf> pieces;
    private int bytes;
    private int permittedBytes;
    private long heldBytes;
    private boolean ends;
    private Fields trailers;

    Sending(long window) {
        this.window = window;
    }

    long window() {
        return window;
    }

    void addWindow(long increment) {
        window += increment;
    }

    boolean isEmpty() {
        return bytes == 0;
    }

    int bytes() {
        return bytes;
    }

    /// By how much the queued bytes that the window permits have changed since the last call.
    int permittedChange() {
        int before = permittedBytes;
        permittedBytes = Math.clamp(window, 0, bytes);
        return permittedBytes - before;
    }

    /// By how much the memory of the queue has changed since the last call.
    long heldChange() {
        long before = heldBytes;
        heldBytes = pieces == null ? 0 : bytes + (long) PIECE_BYTES * pieces.size();
        return heldBytes - before;
    }

    /// Appends bytes to the queue, which takes ownership of them.
    void add(ByteBuf piece) {
        if (pieces == null) {
            pieces = new ArrayDeque<>();
        }
        pieces.add(piece);
        bytes += piece.readableBytes();
    }

    /// Moves the next `length` bytes of the queue to `target`. At least that many must be queued.
    void move(int length, ByteBuf target) {
        int left = length;
        while (left > 0) {
            ByteBuf piece = pieces.element();
            int step = Math.min(left, piece.readableBytes());
            target.writeBytes(piece, step);
            left -= step;
            if (!piece.isReadable()) {
                pieces.remove().release();
            }
        }
        bytes -= length;
        window -= length;
        if (bytes == 0) {
            discard(); // the queue itself never shrinks
        }
    }

    /// Ends the response after the queued bytes.
    ///
    /// @param last the trailers; null if the response ends with the data
    void end(Fields last) {
        ends = true;
        trailers = last;
    }

    boolean ends() {
        return ends;
    }

    Fields trailers() {
        return trailers;
    }

    void discard() {
        if (pieces != null) {
            pieces.forEach(ByteBuf::release);
            pieces = null;
        }
        bytes = 0;
    }
}
