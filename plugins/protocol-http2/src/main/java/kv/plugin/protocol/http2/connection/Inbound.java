package kv.plugin.protocol.http2.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.util.AsciiString;
import java.util.function.Predicate;
import kv.plugin.protocol.http2.connection.Counts.Reason;
import kv.plugin.protocol.http2.header.RequestFields;
import kv.plugin.protocol.http2.header.RequestHead;
import kv.transport.netty.ConnectionMemory;
import kv.transport.netty.Tally;

/// Handles the client's frames (RFC 9113 §5 and §6): keeps the table of streams and the receive
/// windows, and detects protocol errors. A connection error is thrown; a stream error resets the
/// stream. The [FrameDecoder] has already checked the format of each frame. Confined to the
/// connection's event loop.
final class Inbound {

    private static final AsciiString CONTENT_LENGTH = AsciiString.cached("content-length");

    private final Connection connection;
    private final Outbound outbound;
    private final Abuse abuse;
    /// The memory of requests that are incomplete or wait, and have no reservation.
    private final Tally unread;
    private final StreamQuota quota;
    private final ReceiveWindows windows;
    private final ShrinkingMap<Integer, Stream> streams = new ShrinkingMap<>();
    private final ClosedStreams closed = new ClosedStreams();
    private int newestId;
    private int lastServedId = Integer.MAX_VALUE;
    private long streamWindow = 0xFFFF;

    Inbound(Connection connection, Outbound outbound, Connection.Port port,
            ConnectionMemory.Account account) {
        Limits limits = port.limits();
        this.connection = connection;
        this.outbound = outbound;
        abuse = new Abuse(limits);
        unread = new Tally(limits.memory().unread(), Limits.UNREAD_STEP_BYTES);
        quota = new StreamQuota(limits, port.openStreams(), account);
        windows = new ReceiveWindows(connection, port.wideWindows());
    }

    /// The last stream that is or was processed, for a GOAWAY frame.
    int lastServedId() {
        return Math.min(lastServedId, newestId);
    }

    /// Whether any open stream passes the test.
    boolean hasStream(Predicate<Stream> test) {
        return streams.values().stream().anyMatch(test);
    }

    Tally unread() {
        return unread;
    }

    ReceiveWindows windows() {
        return windows;
    }

    /// From now on ignores new requests. The GOAWAY frame tells the client that they were not
    /// processed.
    void serveNoMore() {
        lastServedId = lastServedId();
    }

    /// Handles a complete header block: that of a new request, or trailers.
    void headers(int id, RequestFields fields, boolean end) throws Http2Exception {
        if ((id & 1) == 0) {
            throw broken("a client's stream has an odd id, not " + id);
        }
        abuse.headersDecoded(fields.encodedBytes(), fields.textBytes());
        if (id > newestId) {
            newestId = id;
            open(id, fields, end);
            return;
        }
        Stream stream = streams.get(id);
        if (stream != null) {
            trailers(stream, fields, end);
        } else if (!closed.resetHere(id)) {
            throw closed.ended(id)
                    ? new Http2Exception(Http2Error.STREAM_CLOSED, "HEADERS after the end of " + id)
                    : broken("stream " + id + " comes after " + newestId);
        }
    }

    /// Serves the request of an upgrade from HTTP/1.1 as stream 1, which the client has
    /// half-closed.
    void upgraded(RequestFields fields) {
        newestId = 1;
        open(1, fields, true);
    }

    private void open(int id, RequestFields fields, boolean end) {
        if (id > lastServedId) {
            closed.add(id, true);
            return;
        }
        RequestHead head = fields.request();
        if (head == null) {
            refuse(id, Http2Error.PROTOCOL_ERROR, Reason.STREAM_ERROR);
        } else if (!quota.admits(head, connection.peer())) {
            refuse(id, Http2Error.REFUSED_STREAM, Reason.TOO_MANY_STREAMS);
        } else {
            begin(id, head, end);
        }
    }

    private void begin(int id, RequestHead head, boolean end) {
        long promised = promisedBytes(head);
        if (promised < -1 || end && promised > 0) {
            refuse(id, Http2Error.PROTOCOL_ERROR, Reason.STREAM_ERROR);
            return;
        }
        Stream stream = connection.make(head);
        stream.attach(id, streamWindow, new StreamReceiveState(connection, head, promised));
        abuse.opened(streams.size());
        streams.put(id, stream);
        quota.onOpen(head);
        stream.start(end);
    }

    /// Returns the value of the header field `content-length`.
    ///
    /// @return the value; -1 if the field is missing, -2 if it is not a valid number
    private static long promisedBytes(RequestHead head) {
        AsciiString length = head.get(CONTENT_LENGTH);
        if (length == null) {
            return -1;
        }
        try {
            return Math.max(length.parseLong(), -2);
        } catch (NumberFormatException e) {
            return -2;
        }
    }

    private void trailers(Stream stream, RequestFields fields, boolean end)
            throws Http2Exception {
        if (stream.requestEnded()) {
            resetForFault(stream, Http2Error.STREAM_CLOSED);
        } else if (!end || !fields.areTrailers()) {
            resetForFault(stream, Http2Error.PROTOCOL_ERROR);
        } else if (!stream.receive(Unpooled.EMPTY_BUFFER, true)) {
            resetForFault(stream, Http2Error.PROTOCOL_ERROR);
        }
    }

    /// Handles a DATA frame.
    ///
    /// @param data without padding
    /// @param frameBytes with padding, as flow control counts it
    void data(int id, ByteBuf data, int frameBytes, boolean end) throws Http2Exception {
        windows.take(frameBytes);
        Stream stream = streams.get(id);
        if (stream == null) {
            strayData(id);
        } else if (stream.requestEnded()) {
            resetForFault(stream, Http2Error.STREAM_CLOSED);
        } else if (!stream.receiving().consumeWindow(frameBytes)) {
            resetForFault(stream, Http2Error.FLOW_CONTROL_ERROR);
        } else {
            if (frameBytes == 0 && !end) {
                abuse.idleFrame();
            }
            if (!stream.receive(data, end)) {
                resetForFault(stream, Http2Error.PROTOCOL_ERROR);
            }
            stream.giveBackWindow();
        }
    }

    private void strayData(int id) throws Http2Exception {
        requireOpened(id);
        if (!closed.resetHere(id)) {
            refuse(id, Http2Error.STREAM_CLOSED, Reason.STREAM_ERROR);
        }
    }

    private void requireOpened(int id) throws Http2Exception {
        if (id > newestId || (id & 1) == 0) {
            throw broken("a frame for stream " + id + ", which is idle");
        }
    }

    /// Handles a RST_STREAM frame.
    void reset(int id) throws Http2Exception {
        requireOpened(id);
        Stream stream = remove(id);
        if (stream != null) {
            closed.add(id, false);
            stream.close(false);
            if (!stream.responseBegun()) {
                abuse.reset();
            }
            connection.streamEnded();
        }
    }

    /// Handles a SETTINGS frame.
    void settings(ByteBuf settings) throws Http2Exception {
        abuse.idleFrame();
        apply(settings);
        outbound.frame(Http2FrameTypes.SETTINGS, 1, 0, 0);
    }

    /// Handles the acknowledgement of the server's settings.
    void settingsAcknowledged() throws Http2Exception {
        abuse.idleFrame();
        windows.onAcknowledged();
    }

    /// Applies settings. Only the last initial window size counts, because nothing is sent between
    /// two settings.
    void apply(ByteBuf settings) throws Http2Exception {
        long initialWindow = streamWindow;
        while (settings.isReadable()) {
            int setting = settings.readUnsignedShort();
            long value = settings.readUnsignedInt();
            Settings.check(setting, value);
            if (setting == Http2CodecUtil.SETTINGS_HEADER_TABLE_SIZE) {
                outbound.headers().tableBytes(value);
            } else if (setting == Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE) {
                initialWindow = value;
            }
        }
        if (initialWindow != streamWindow) {
            abuse.windowsResized(streams.size());
            resizeWindows(initialWindow);
        }
    }

    private void resizeWindows(long bytes) throws Http2Exception {
        long change = bytes - streamWindow;
        streamWindow = bytes;
        for (Stream stream : streams.values()) {
            stream.sending().addWindow(change);
            if (stream.sending().window() > Integer.MAX_VALUE) {
                throw new Http2Exception(Http2Error.FLOW_CONTROL_ERROR, "a window overflows");
            }
            outbound.list(stream);
        }
    }

    /// Responds to a PING frame.
    void ping(long data) throws Http2Exception {
        outbound.frame(Http2FrameTypes.PING, 1, 0, Long.BYTES).writeLong(data);
        abuse.ping(outbound.takeAnswered());
    }

    /// Handles the response to a PING frame.
    void pong(long data) throws Http2Exception {
        abuse.idleFrame();
        connection.pong(data);
    }

    /// Handles a WINDOW_UPDATE frame.
    void windowUpdate(int id, int increment) throws Http2Exception {
        if (increment == 0) {
            throw Http2Exception.streamError(
                    id, Http2Error.PROTOCOL_ERROR, "a window update of 0");
        }
        if (id == 0) {
            outbound.addWindow(increment);
            if (outbound.window() > Integer.MAX_VALUE) {
                throw new Http2Exception(Http2Error.FLOW_CONTROL_ERROR, "the window overflows");
            }
            return;
        }
        requireOpened(id);
        Stream stream = streams.get(id);
        if (stream != null) {
            stream.sending().addWindow(increment);
            if (stream.sending().window() > Integer.MAX_VALUE) {
                resetForFault(stream, Http2Error.FLOW_CONTROL_ERROR);
            } else {
                outbound.list(stream);
            }
        }
    }

    /// Counts a frame that needs no action.
    void frameWithoutEffect() throws Http2Exception {
        abuse.idleFrame();
    }

    private static Http2Exception broken(String text) {
        return new Http2Exception(Http2Error.PROTOCOL_ERROR, text);
    }

    /// Handles a stream error in the format of a frame. If the header fields exceed the
    /// limit, they may belong to a new request. In all other cases the stream must have been opened
    /// before.
    void streamError(Http2Exception.StreamException fault) throws Http2Exception {
        int id = fault.streamId();
        boolean tooLarge = fault instanceof Http2Exception.HeaderListSizeException;
        if (tooLarge) {
            newestId = Math.max(newestId, id);
        }
        requireOpened(id);
        Http2Error error = tooLarge ? Http2Error.FRAME_SIZE_ERROR : fault.error();
        Stream stream = streams.get(id);
        if (stream == null) {
            abuse.idleFrame();
            refuse(id, error, tooLarge ? Reason.HEADER_LIMIT : Reason.STREAM_ERROR);
        } else {
            resetForFault(stream, error);
        }
    }

    /// Resets a stream because of a client error. This counts like a reset by the client, because
    /// in both cases the server has started work that it discards.
    private void resetForFault(Stream stream, Http2Error error) throws Http2Exception {
        reset(stream, error);
        abuse.reset();
    }

    private void refuse(int id, Http2Error error, Reason reason) {
        connection.counts().refused(reason);
        sendReset(id, error);
    }

    private void sendReset(int id, Http2Error error) {
        closed.add(id, true);
        outbound.frame(Http2FrameTypes.RST_STREAM, 0, id, Integer.BYTES)
                .writeInt((int) error.code());
    }

    /// Resets a stream with an error code.
    void reset(Stream stream, Http2Error error) {
        if (abort(stream, error)) {
            connection.counts().refused(Reason.STREAM_ERROR);
        }
    }

    /// Resets a stream whose deadline has passed.
    void expire(Stream stream) {
        abort(stream, Http2Error.CANCEL);
    }

    /// @return false if the stream has already ended
    private boolean abort(Stream stream, Http2Error error) {
        if (remove(stream.id()) == null) {
            return false;
        }
        sendReset(stream.id(), error);
        stream.close(false);
        connection.streamEnded();
        return true;
    }

    /// Removes a stream whose response is complete. If the client has not ended its request yet,
    /// RST_STREAM with NO_ERROR asks it to stop sending (RFC 9113 §8.1).
    void responseEnded(Stream stream) {
        remove(stream.id());
        closed.add(stream.id(), !stream.requestEnded());
        if (!stream.requestEnded()) {
            outbound.frame(Http2FrameTypes.RST_STREAM, 0, stream.id(), Integer.BYTES)
                    .writeInt((int) Http2Error.NO_ERROR.code());
        }
        stream.close(true);
        connection.streamEnded();
    }

    private Stream remove(int id) {
        Stream removed = streams.remove(id);
        if (removed != null) {
            quota.onClose(removed.receiving().head());
        }
        return removed;
    }

    /// All streams that are open now.
    Stream[] streams() {
        return streams.values().toArray(Stream[]::new);
    }

    /// Ends all streams, because the connection has ended.
    void close() {
        Stream[] left = streams();
        streams.clear();
        for (Stream stream : left) {
            quota.onClose(stream.receiving().head());
            stream.close(false);
        }
        unread.add(-unread.bytes()); // an incomplete header block
        windows.repay();
    }
}
