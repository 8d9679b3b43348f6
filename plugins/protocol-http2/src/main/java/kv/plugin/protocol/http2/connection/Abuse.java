package kv.plugin.protocol.http2.connection;

import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import kv.plugin.protocol.http2.connection.Counts.Reason;

/// Counts frames that cost the server more work than the client, and ends the connection with
/// ENHANCE_YOUR_CALM if there are too many within ten seconds. Confined to the connection's event
/// loop.
final class Abuse {

    private static final long PERIOD_NS = 10_000_000_000L;

    /// Maximum number of requests in the interval that are reset before their response begins,
    /// besides as many as were ever open together: a client may always cancel all of its calls.
    private static final int MAX_RESETS = 50_000;

    /// Maximum number of frames without effect in the interval: SETTINGS, PRIORITY, unknown types,
    /// empty DATA, and pings of an idle client.
    private static final int MAX_IDLE_FRAMES = 10_000;

    /// Visiting this many streams counts as one frame without effect.
    private static final int STREAMS_PER_FRAME = 16;
    /// A client may always resize its windows this often in the interval. gRPC does so about ten
    /// times while it measures the bandwidth.
    private static final int PERMITTED_RESIZES = 50;
    /// The text of a header block that HPACK's table can supply without repeating a field, twice.
    private static final int TABLE_TEXT_BYTES = 8 * 1024;
    /// Checking this much repeated text counts as one frame without effect.
    private static final int TEXT_BYTES_PER_FRAME = 1024;
    /// Number of pings that may exceed the permitted rate, as in etcd's gRPC library.
    private static final int FORGIVEN_PINGS = 2;

    private final long pingMinNs;
    private long periodNs;
    private int resets;
    private int mostStreams;
    private int idleFrames;
    private long lastPingNs;
    private int earlyPings;
    private boolean pinged;

    Abuse(Limits limits) {
        pingMinNs = limits.pingMinMs() * 1_000_000;
    }

    /// Called for each new stream, with the number of the others that are open.
    void opened(int streams) {
        mostStreams = Math.max(mostStreams, streams);
    }

    /// Counts a request that the client has reset, or has caused the server to reset.
    void reset() throws Http2Exception {
        turnPeriod();
        if (++resets > MAX_RESETS + mostStreams) {
            throw calm(Reason.RESETS, "too_many_resets");
        }
    }

    /// Counts a frame without effect.
    void idleFrame() throws Http2Exception {
        idleFrames(1);
    }

    /// Counts a change of the initial window size, which visits every stream.
    void windowsResized(int streams) throws Http2Exception {
        idleFrames(Math.min(streams / STREAMS_PER_FRAME, MAX_IDLE_FRAMES / PERMITTED_RESIZES - 1));
    }

    /// Counts a header block that has grown by repeating the fields of HPACK's table. Huffman's
    /// code alone never doubles a text.
    void headersDecoded(int encodedBytes, int textBytes) throws Http2Exception {
        long repeatedBytes = textBytes - 2L * encodedBytes - TABLE_TEXT_BYTES;
        if (repeatedBytes > 0) {
            idleFrames((int) (repeatedBytes / TEXT_BYTES_PER_FRAME));
        }
    }

    private void idleFrames(int count) throws Http2Exception {
        turnPeriod();
        idleFrames += count;
        if (idleFrames > MAX_IDLE_FRAMES) {
            throw calm(Reason.IDLE_FRAMES, "too_many_idle_frames");
        }
    }

    private void turnPeriod() {
        long now = System.nanoTime();
        if (now - periodNs > PERIOD_NS) {
            periodNs = now;
            resets = 0;
            idleFrames = 0;
        }
    }

    /// Checks the interval since the client's last ping. A ping after a part of a response is
    /// always permitted: clients use them to measure the connection's bandwidth.
    ///
    /// @param answered whether the server has sent part of a response since the last ping
    void ping(boolean answered) throws Http2Exception {
        long now = System.nanoTime();
        if (answered) {
            earlyPings = 0;
        } else if (pinged && now - lastPingNs < pingMinNs && ++earlyPings > FORGIVEN_PINGS) {
            throw calm(Reason.PINGS, "too_many_pings");
        } else {
            idleFrame();
        }
        pinged = true;
        lastPingNs = now;
    }

    private static Http2Exception calm(Reason reason, String text) {
        return new Refusal(Http2Error.ENHANCE_YOUR_CALM, reason, text);
    }

    /// A connection error because the client has exceeded one of these limits.
    static final class Refusal extends Http2Exception {

        private static final long serialVersionUID = 1L;

        private final Reason reason;

        Refusal(Http2Error error, Reason reason, String text) {
            super(error, text);
            this.reason = reason;
        }

        Reason reason() {
            return reason;
        }
    }
}
