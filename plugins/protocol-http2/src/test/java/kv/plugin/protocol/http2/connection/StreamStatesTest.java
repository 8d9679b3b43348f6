package kv.plugin.protocol.http2.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests the server's reactions to the frames of a client, on a channel without a socket.
@Timeout(60)
class StreamStatesTest {

    private static final int CONNECTIONS = 1_000;
    private static final int FRAMES = 100;

    /// The header block of a request: `:method: GET`, `:scheme: http` and `:path: /`, which are all
    /// in the static table (RFC 7541 §A).
    private static final String REQUEST = "828684";
    /// The header block of trailers: `accept-encoding: gzip, deflate`, from the same table.
    private static final String TRAILERS = "90";

    private final Random random = new Random(Long.getLong("kvd.seed", 1));
    private final Map<Integer, Unanswered> served = new TreeMap<>();
    private final StringBuilder sent = new StringBuilder();

    /// A stream that only responds when the test requests it.
    private final class Unanswered extends Stream {

        Unanswered(Connection connection) {
            super(connection);
        }

        @Override
        protected void begin(boolean ended) {
            served.put(id(), this);
        }

        @Override
        protected void received(ByteBuf data, boolean ended) {
            data.skipBytes(data.readableBytes());
        }

        @Override
        protected void closed(boolean complete) {
            served.remove(id());
        }

        void respond() {
            sendHead(out -> out.status(204), true);
        }
    }

    private EmbeddedChannel connect() {
        var channel = new EmbeddedChannel();
        channel.pipeline().addLast(new Connection(new Connection.Port(
                new Limits(0, 0, 0, 0, ClientMemory.of(1L << 30)),
                (head, connection) -> new Unanswered(connection),
                new Counts(MetricRegistry.none())), channel));
        send(channel, "505249202a20485454502f322e300d0a0d0a534d0d0a0d0a" + "000000040000000000");
        return channel;
    }

    private static void send(EmbeddedChannel channel, String hex) {
        channel.writeInbound(Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex)));
    }

    private static String frame(int type, int flags, int stream, String payload) {
        return "%06x%02x%02x%08x".formatted(payload.length() / 2, type, flags, stream) + payload;
    }

    /// Returns the frames with which the server has ended streams or the connection.
    private static String reactions(EmbeddedChannel channel) {
        var seen = new StringBuilder();
        for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
            while (out.isReadable()) {
                int length = out.readMedium();
                int type = out.readByte();
                out.skipBytes(1);
                int stream = out.readInt();
                ByteBuf payload = out.readSlice(length);
                if (type == 3) {
                    seen.append("RST_STREAM ").append(stream).append(" code ")
                            .append(payload.readInt());
                } else if (type == 7) {
                    seen.append("GOAWAY code ").append(payload.getInt(4));
                }
            }
            out.release();
        }
        return seen.toString();
    }

    /// Sends a random frame, or lets a stream respond.
    ///
    /// @return the reaction that the model expects
    private String step(EmbeddedChannel channel, StreamModel model) {
        int kind = random.nextInt(10);
        int id = kind > 3 && random.nextInt(16) > 0
                ? model.any(random) : 1 + 2 * random.nextInt(16);
        boolean end = random.nextBoolean();
        int flags = end ? 1 : 0;
        return switch (kind) {
            case 0, 1, 2, 3 -> {
                say(channel, frame(1, 4 | flags, id, REQUEST));
                yield model.request(id, end);
            }
            case 4 -> {
                say(channel, frame(1, 4 | flags, id, TRAILERS));
                yield model.trailers(id, end);
            }
            case 5, 6 -> {
                say(channel, frame(0, flags, id, "00".repeat(random.nextInt(3))));
                yield model.data(id, end);
            }
            case 7 -> {
                say(channel, frame(3, 0, id, "00000008"));
                yield model.resetByClient(id);
            }
            case 8 -> {
                int increment = List.of(0, 1, Integer.MAX_VALUE).get(random.nextInt(3));
                say(channel, frame(8, 0, id, "%08x".formatted(increment)));
                yield model.window(id, increment);
            }
            default -> respond(channel, model, id);
        };
    }

    private String respond(EmbeddedChannel channel, StreamModel model, int id) {
        Unanswered stream = served.get(id);
        if (stream == null) {
            return StreamModel.NONE;
        }
        sent.append(" response ").append(id);
        stream.respond();
        channel.runPendingTasks();
        return model.response(id);
    }

    private void say(EmbeddedChannel channel, String frame) {
        sent.append(' ').append(frame);
        send(channel, frame);
    }

    /// The server must react to random frames as [StreamModel] does.
    @Test
    void reactsToRandomFramesAsTheModel() {
        for (int i = 0; i < CONNECTIONS; i++) {
            EmbeddedChannel channel = connect();
            reactions(channel);
            var model = new StreamModel();
            sent.setLength(0);
            String expected = StreamModel.NONE;
            for (int k = 0; k < FRAMES && !expected.startsWith("GOAWAY"); k++) {
                expected = step(channel, model);
                assertEquals(expected, reactions(channel), () -> "after" + sent);
                if (!expected.startsWith("GOAWAY")) {
                    assertEquals(model.served(), served.keySet(), () -> "after" + sent);
                }
            }
            channel.finishAndReleaseAll();
            assertEquals(Map.of(), served);
        }
    }

    /// The payload of a malformed frame is skipped, even if it looks like another frame.
    @Test
    void readsTheFramesAfterAMalformedOne() {
        EmbeddedChannel channel = connect();
        reactions(channel);

        send(channel, frame(1, 4, 1, REQUEST) + frame(2, 0, 1, frame(8, 0, 9, "00000001"))
                + frame(2, 0, 1, "0000000110") + frame(1, 4, 3, REQUEST)
                + frame(1, 0x2C, 5, "01" + "0000000310" + REQUEST + "00")
                + frame(8, 0, 3, "00000000"));

        assertEquals("RST_STREAM 1 code 6RST_STREAM 1 code 1RST_STREAM 3 code 1",
                reactions(channel));
        assertEquals(Set.of(5), served.keySet());
        channel.finishAndReleaseAll();
    }

    /// Fields in several frames, with padding and a priority.
    @Test
    void joinsTheFragmentsOfAHeaderBlock() {
        EmbeddedChannel channel = connect();
        reactions(channel);

        send(channel, frame(1, 0x28, 1, "02" + "0000000010" + "82" + "0000")
                + frame(9, 0, 1, "") + frame(9, 0, 1, "86") + frame(9, 4, 1, "84"));
        assertEquals(Set.of(1), served.keySet());

        send(channel, frame(1, 0, 3, "82") + frame(0, 0, 1, "00"));
        assertEquals("GOAWAY code 1", reactions(channel));
        channel.finishAndReleaseAll();
    }

    /// A client can make the server reset requests instead of resetting them itself, here by a
    /// window update of zero. Such resets must count too.
    @Test
    void countsResetsThatTheClientHasCaused() {
        EmbeddedChannel channel = connect();
        reactions(channel);
        var frames = new StringBuilder();
        for (int id = 1; id <= 100_001; id += 2) {
            frames.append(frame(1, 4, id, REQUEST)).append(frame(8, 0, id, "00000000"));
        }

        send(channel, frames.toString());

        String seen = reactions(channel);
        assertTrue(seen.endsWith("RST_STREAM 100001 code 1GOAWAY code 11"), seen);
        channel.finishAndReleaseAll();
    }
}
