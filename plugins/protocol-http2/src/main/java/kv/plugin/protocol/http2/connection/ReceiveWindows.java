package kv.plugin.protocol.http2.connection;

import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameTypes;
import kv.api.spi.memory.MemoryBudget;

/// The receive window of a connection, and the size with which the windows of its streams begin.
/// Confined to the connection's event loop.
///
/// The windows are small, so that little is queued ahead of a small request, and many requests can
/// wait for memory. A far client that sends much gets *wide* windows, in proportion to its round
/// trip. The acknowledgements of the server's settings measure that.
///
/// If requests then have to wait for memory, the client can send a whole wide window before it
/// learns of narrower ones. So each wide window is a loan from a budget that the connections share.
final class ReceiveWindows {

    private static final int MAX_BYTES = 16 << 20;
    private static final int MAX_STREAM_BYTES = 2 << 20;
    /// A wide window allows 100 MB a second.
    private static final long ROUND_TRIP_NS_PER_BYTE = 10;
    private static final int IDLE_S = 60;

    private final Connection connection;
    private final MemoryBudget lender;
    /// The shortest one so far.
    private long roundTripNs = Long.MAX_VALUE;
    private long settingsSentNs;
    private int unacknowledgedCount = 1;
    /// Held until the client has narrowed its windows.
    private int loanBytes;
    private boolean wide;
    /// What the client may still send.
    private int creditBytes = Limits.RECEIVE_WINDOW_BYTES;
    private long bytesSinceTick;
    private int idleS;

    /// Called when the server's first settings are sent.
    ///
    /// @param lender the budget for the wide windows of all connections
    ReceiveWindows(Connection connection, MemoryBudget lender) {
        this.connection = connection;
        this.lender = lender;
        settingsSentNs = nowNs();
    }

    /// The size with which the window of a stream begins. A change applies to open streams too.
    int streamBytes() {
        return wide ? toleratedStreamBytes() : connection.limits().streamWindowBytes();
    }

    /// The same size for a client that has not seen the latest settings.
    int toleratedStreamBytes() {
        return Math.max(Math.min(loanBytes, MAX_STREAM_BYTES),
                Math.max(connection.limits().streamWindowBytes(), Limits.DEFAULT_WINDOW_BYTES));
    }

    /// Counts a DATA frame against the connection's window.
    void take(int frameBytes) throws Http2Exception {
        creditBytes -= frameBytes;
        bytesSinceTick += frameBytes;
        if (creditBytes < 0) {
            throw new Http2Exception(Http2Error.FLOW_CONTROL_ERROR, "more DATA than the window");
        }
        if (wide && requestsWait()) {
            setWide(false);
        }
        giveBack();
    }

    /// Sends a WINDOW_UPDATE for the connection once half a narrow window is used. The credit need
    /// not wait for memory, because each stream has its own window.
    void giveBack() {
        int usedBytes = (wide ? loanBytes : Limits.RECEIVE_WINDOW_BYTES) - creditBytes;
        boolean narrowing = loanBytes > 0 && !wide && unacknowledgedCount > 0;
        if (usedBytes >= Limits.RECEIVE_WINDOW_BYTES / 2 && !narrowing
                && !connection.overloaded()) {
            connection.outbound().frame(Http2FrameTypes.WINDOW_UPDATE, 0, 0, Integer.BYTES)
                    .writeInt(usedBytes);
            creditBytes += usedBytes;
        }
    }

    /// Called when the client has acknowledged settings.
    void onAcknowledged() {
        if (unacknowledgedCount > 0 && --unacknowledgedCount == 0) {
            roundTripNs = Math.min(roundTripNs, nowNs() - settingsSentNs);
        }
    }

    /// Widens or narrows the windows. Called once a second.
    void tick() {
        boolean busy = bytesSinceTick >= connection.limits().streamWindowBytes() / 2;
        idleS = busy ? 0 : idleS + 1;
        bytesSinceTick = 0;
        if (wide) {
            // The first round trip is too long if the client was busy with its own start.
            if (idleS >= IDLE_S || wantedBytes() < loanBytes / 2 || requestsWait()) {
                setWide(false);
            }
        } else if (unacknowledgedCount == 0) {
            repay();
            if (busy && !requestsWait()) {
                widen();
            }
        }
    }

    private void widen() {
        long bytes = Math.min(wantedBytes(), (lender.limitBytes() - lender.usedBytes()) / 2);
        if (bytes > Limits.RECEIVE_WINDOW_BYTES && lender.tryTake(bytes)) {
            loanBytes = (int) bytes;
            setWide(true);
        }
    }

    private long wantedBytes() {
        return Math.min(MAX_BYTES, roundTripNs / ROUND_TRIP_NS_PER_BYTE);
    }

    private boolean requestsWait() {
        return connection.inbound().unread().bytes() > Limits.RECEIVE_WINDOW_BYTES
                || connection.limits().memory().requests().scarce();
    }

    private void setWide(boolean widened) {
        wide = widened;
        unacknowledgedCount++;
        settingsSentNs = nowNs();
        connection.outbound().frame(Http2FrameTypes.SETTINGS, 0, 0, Settings.BYTES)
                .writeShort(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE).writeInt(streamBytes());
        // A request that has memory may have relied on the wide window.
        for (Stream stream : connection.inbound().streams()) {
            stream.giveBackWindow();
        }
    }

    /// Returns the loan. Also called when the connection has ended.
    void repay() {
        if (loanBytes > 0) {
            lender.release(loanBytes);
            loanBytes = 0;
            wide = false;
        }
    }

    private long nowNs() {
        return connection.loop().ticker().nanoTime();
    }
}
