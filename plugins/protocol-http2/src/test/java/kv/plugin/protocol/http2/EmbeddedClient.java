package kv.plugin.protocol.http2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import kv.plugin.protocol.http2.connection.Connection;
import kv.transport.netty.ReadGate;

/// A client's connection without a socket and without a clock. It sends only what the windows of
/// its streams permit.
final class EmbeddedClient {

    private static final int FRAME_BYTES = 16_384;

    final EmbeddedChannel channel = new EmbeddedChannel(new ReadGate()) {
        @Override
        protected void doWrite(ChannelOutboundBuffer socket) throws Exception {
            if (!socketFull) {
                super.doWrite(socket);
            }
        }
    };
    private final ByteBuf inbound = Unpooled.buffer();
    private final Map<Integer, Call> calls = new HashMap<>();
    /// The size with which the window of a stream begins.
    int initialWindow;
    /// The connection's window, which this client only counts.
    long connectionWindow = 0xFFFF;
    /// The stream of each received DATA frame.
    final List<Integer> dataStreamIds = new ArrayList<>();
    boolean receivedGoAway;
    boolean socketFull;

    /// The client's view of one stream.
    static final class Call {
        private final ByteBuf unsent = Unpooled.buffer();
        private int window;
        int id;
        int receivedBytes;
        boolean ended;
        boolean reset;

        int unsentBytes() {
            return unsent.readableBytes();
        }
    }

    EmbeddedClient(Http2Protocol protocol) {
        channel.freezeTime();
        protocol.adopt(channel, Unpooled.wrappedBuffer(
                Frames.latin(Frames.PREFACE), Frames.bytes(Frames.EMPTY_SETTINGS)));
        send(Frames.frame(8, 0, 0, Frames.bytes("40000000")));
        exchangeFrames();
    }

    /// Opens a stream, and sends the bytes as the server permits.
    Call call(String method, byte[] body, String... fields) {
        return post("/etcdserverpb." + method, "application/grpc", body, fields);
    }

    Call post(String path, String type, byte[] body, String... fields) {
        var call = new Call();
        call.id = 2 * calls.size() + 1;
        call.window = initialWindow;
        call.unsent.writeBytes(body);
        calls.put(call.id, call);
        List<String> head = new ArrayList<>(List.of(":method", "POST", ":scheme", "http",
                ":path", path, "content-type", type));
        head.addAll(List.of(fields));
        send(Frames.headers(call.id, false, head.toArray(String[]::new)));
        exchangeFrames();
        return call;
    }

    void send(byte[] frame) {
        if (channel.isActive()) {
            channel.writeInbound(Unpooled.wrappedBuffer(frame));
        }
    }

    /// Advances the server's clock by this many seconds.
    void advanceSeconds(int seconds) {
        for (int i = 0; i < seconds; i++) {
            channel.pipeline().get(Connection.class).tick();
            exchangeFrames();
        }
    }

    /// Exchanges frames until neither side has any.
    void exchangeFrames() {
        boolean sent = true;
        while (sent) {
            receive();
            sent = false;
            for (Call call : calls.values()) {
                sent |= sendData(call);
            }
        }
    }

    private boolean sendData(Call call) {
        int length = Math.min(Math.min(call.window, FRAME_BYTES), call.unsentBytes());
        if (length <= 0 || call.ended || call.reset) {
            return false;
        }
        call.window -= length;
        connectionWindow -= length;
        send(Frames.frame(0, 0, call.id, ByteBufUtil.getBytes(call.unsent.readSlice(length))));
        return true;
    }

    private void receive() {
        channel.runPendingTasks();
        for (ByteBuf bytes = channel.readOutbound(); bytes != null;
                bytes = channel.readOutbound()) {
            inbound.writeBytes(bytes);
            bytes.release();
        }
        while (inbound.isReadable()) {
            int length = inbound.readMedium();
            onFrame(inbound.readByte(), inbound.readByte(), inbound.readInt(),
                    inbound.readSlice(length));
        }
        inbound.clear();
    }

    private void onFrame(int type, int flags, int stream, ByteBuf payload) {
        Call call = calls.getOrDefault(stream, new Call());
        switch (type) {
            case 0 -> {
                call.receivedBytes += payload.readableBytes();
                dataStreamIds.add(stream);
            }
            case 1 -> call.ended = (flags & 1) != 0;
            case 3 -> call.reset = payload.readInt() != 0;
            case 4 -> resizeWindows(flags == 0 ? payload.getInt(2) : initialWindow);
            case 7 -> receivedGoAway = true;
            case 8 -> {
                connectionWindow += stream == 0 ? payload.getInt(0) : 0;
                call.window += payload.readInt();
            }
            default -> { }
        }
    }

    private void resizeWindows(int bytes) {
        calls.values().forEach(call -> call.window += bytes - initialWindow);
        initialWindow = bytes;
    }

    /// Acknowledges the server's settings after a time.
    void acknowledgeAfter(long ms) {
        channel.advanceTimeBy(ms, TimeUnit.MILLISECONDS);
        send(Frames.frame(4, 1, 0, new byte[0]));
        exchangeFrames();
    }
}
