package kv.plugin.protocol.http2.connection;

import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import kv.plugin.protocol.http2.connection.Counts.Reason;
import kv.transport.netty.Stall;
import kv.transport.netty.Tally;

/// Checks the time limits of one connection once a second: incomplete frames, unread responses and
/// idle clients, which it pings. Bytes that wait for the window of their stream never end the
/// connection. Confined to the connection's event loop.
final class Watchdog {

    private final long idleS;
    private final long timeoutS;
    /// The memory of a frame that has been incomplete for a second.
    private final Tally stuckFrame;
    private long silentS;
    private int stuckS;
    private int stalledS;
    private long takenBytes;

    Watchdog(Limits limits) {
        boolean pings = limits.pingIdleMs() > 0 && limits.pingTimeoutMs() > 0;
        idleS = pings ? seconds(limits.pingIdleMs()) : Long.MAX_VALUE;
        timeoutS = seconds(limits.pingTimeoutMs());
        stuckFrame = new Tally(limits.memory().unread(), Limits.UNREAD_STEP_BYTES);
    }

    private static long seconds(long ms) {
        return Math.max(1, ms / 1000);
    }

    /// Called when bytes have arrived from the client.
    void heard() {
        silentS = 0;
    }

    void tick(Connection connection, FrameReader reader, Outbound outbound) {
        stuckS = reader.stuck() ? stuckS + 1 : 0;
        stuckFrame.add((stuckS > 0 ? reader.keptBytes() : 0) - stuckFrame.bytes());
        long taken = outbound.takenBytes();
        stalledS = outbound.unsentBytes() > 0 && taken == takenBytes ? stalledS + 1 : 0;
        for (Stream stream : connection.inbound().streams()) {
            stream.tick(taken - takenBytes);
        }
        takenBytes = taken;
        silentS++;
        if (stuckS > (stuckFrame.blocks() ? Stall.LIMIT_S : Limits.HALF_FRAME_S)) {
            connection.end(Http2Error.ENHANCE_YOUR_CALM, Reason.HALF_FRAME, "incomplete frame");
        } else if (stalledS > Limits.STALLED_S) {
            connection.end(Http2Error.ENHANCE_YOUR_CALM, Reason.STALLED, "responses not taken");
        } else if (silentS == idleS) {
            outbound.frame(Http2FrameTypes.PING, 0, 0, Long.BYTES).writeLong(0);
        } else if (silentS - idleS >= timeoutS) {
            connection.end(Http2Error.NO_ERROR, Reason.SILENT, "no answer to a ping");
        }
    }

    /// Called when the connection has ended.
    void close() {
        stuckFrame.add(-stuckFrame.bytes());
    }
}
