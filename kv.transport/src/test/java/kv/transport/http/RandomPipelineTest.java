package kv.transport.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.testing.LogCapture;
import kv.transport.TestPort;
import kv.transport.netty.ReadGate;
import org.junit.jupiter.api.Test;

/// Random requests on one connection: pipelined, split anywhere, answered at any time, and cut. The
/// responses must come in the order of the requests, without a stack trace or a leak.
class RandomPipelineTest {

    private static final int MAX_BODY_BYTES = 10_000;
    private static final String CONTINUE = "Expect: 100-continue\r\n";
    private static final String CHUNKED = "Transfer-Encoding: chunked\r\n";
    private static final Pattern STATUS_OR_ECHO = Pattern.compile("HTTP/1.1 \\d+|\\[.*?]");

    private static final List<Request> REFUSED = List.of(
            refused(417, "Expect: other\r\nContent-Length: 1\r\n\r\na"),
            refused(413, "Content-Length: 10001\r\n\r\n"),
            refused(413, CONTINUE + "Content-Length: 10001\r\n\r\n"),
            refused(413, CHUNKED + "\r\n2711\r\n" + "a".repeat(10_001)),
            refused(431, "A: " + "a".repeat(2_000) + "\r\n\r\n"),
            refused(400, "A: b\r\n" + " c\r\n".repeat(RequestDecoder.MAX_FOLDS + 1) + "\r\n"),
            refused(400, "Content-Length: x\r\n\r\n"),
            refused(400, "Content-Length:\r\n\r\n"),
            refused(400, CONTINUE + "Content-Length: 99999999999999999999\r\n\r\n"),
            refused(400, CONTINUE + "Host: again\r\nContent-Length: 1\r\n\r\n"),
            refused(400, CHUNKED + "\r\n1\r\na\r\nx\r\n"));

    /// @param answers the status lines and echoes that the request must get
    private record Request(String text, List<String> answers) {
    }

    private static Request refused(int status, String rest) {
        return new Request("POST / HTTP/1.1\r\nHost: h\r\n" + rest, List.of("HTTP/1.1 " + status));
    }

    private static Request valid(Random random, int number) {
        String line = " /" + number + " HTTP/1.1\r\nHost: h\r\n";
        if (random.nextInt(4) == 0) {
            return new Request("HEAD" + line + "A: b\r\n"
                    + " c\r\n".repeat(RequestDecoder.MAX_FOLDS) + "\r\n", List.of("HTTP/1.1 200"));
        }
        String half = "b".repeat(1 + random.nextInt(random.nextInt(8) == 0 ? 5_000 : 5));
        String chunk = Integer.toHexString(half.length()) + "\r\n" + half + "\r\n";
        String rest = random.nextBoolean() ? CHUNKED + "\r\n" + chunk + chunk + "0\r\n\r\n"
                : "Content-Length: " + 2 * half.length() + "\r\n\r\n" + half + half;
        String echo = "[/" + number + half + half + "]";
        return random.nextBoolean()
                ? new Request("POST" + line + rest, List.of("HTTP/1.1 200", echo))
                : new Request("POST" + line + CONTINUE + rest,
                        List.of("HTTP/1.1 100", "HTTP/1.1 200", echo));
    }

    /// A connection whose handler answers when the test lets it.
    private static final class Connection {

        private final UnpooledByteBufAllocator buffers = new UnpooledByteBufAllocator(false);
        private final ClientMemory memory = ClientMemory.of(1 << 20);
        private final EmbeddedChannel channel = new EmbeddedChannel(new ReadGate());
        private final Queue<Runnable> steps = new ArrayDeque<>();
        private final Random random;

        Connection(Random random) {
            this.random = random;
            channel.config().setAllocator(buffers);
            var config = new HttpConfig(
                    MAX_BODY_BYTES, 1_000, 60_000, 60_000, 0, AccessControl.none());
            new HttpProtocol(config, List.of(TestPort.handler("/", this::answer)),
                    MetricRegistry.none(), memory).adopt(channel, buffers.buffer());
        }

        private void answer(HttpExchange exchange) {
            byte[] echo = Answer.bytes("[" + exchange.path()
                    + new String(exchange.body(), StandardCharsets.UTF_8) + "]");
            switch (random.nextInt(3)) {
                case 0 -> exchange.respond(200, Map.of(), echo);
                case 1 -> steps.add(() -> exchange.respond(200, Map.of(), echo));
                default -> {
                    HttpExchange.HttpBody body = exchange.stream(200, Map.of());
                    steps.add(() -> body.write(echo));
                    steps.add(body::end);
                }
            }
        }

        void send(String text) {
            int longestPiece = 1 << random.nextInt(16);
            int start = 0;
            while (start < text.length() && channel.isActive()) {
                int end = Math.min(text.length(), start + 1 + random.nextInt(longestPiece));
                channel.writeInbound(
                        buffers.buffer().writeBytes(Answer.bytes(text.substring(start, end))));
                start = end;
                if (random.nextInt(4) == 0) {
                    step();
                }
            }
        }

        private boolean step() {
            channel.runPendingTasks();
            Runnable next = steps.poll();
            if (next != null) {
                next.run();
            }
            return next != null;
        }

        List<String> answers() {
            boolean busy = true;
            while (busy) {
                busy = step();
            }
            var text = new StringBuilder();
            for (ByteBuf sent = channel.readOutbound(); sent != null;
                    sent = channel.readOutbound()) {
                text.append(sent.toString(StandardCharsets.UTF_8));
                sent.release();
            }
            return STATUS_OR_ECHO.matcher(text).results().map(found -> found.group()).toList();
        }

        void closeWithoutLeak(String seed) {
            channel.finishAndReleaseAll();
            assertEquals(0, buffers.metric().usedHeapMemory(), seed);
            assertEquals(0, memory.requests().usedBytes(), seed);
        }
    }

    private static Request pipeline(Random random) {
        var text = new StringBuilder();
        List<String> answers = new ArrayList<>();
        int count = random.nextInt(100) == 0 ? 300 : random.nextInt(6);
        for (int i = 0; i <= count; i++) {
            Request next = i < count
                    ? valid(random, i) : REFUSED.get(random.nextInt(REFUSED.size()));
            text.append(next.text());
            answers.addAll(next.answers());
        }
        return new Request(text + valid(random, -1).text(), answers);
    }

    @Test
    void answersInTheOrderOfTheRequests() {
        try (LogCapture log = LogCapture.start()) {
            for (int seed = 0; seed < 500; seed++) {
                var random = new Random(seed);
                Request all = pipeline(random);
                var connection = new Connection(random);
                connection.send(all.text());
                assertEquals(all.answers(), connection.answers(), "seed " + seed);
                assertFalse(connection.channel.isActive(), "seed " + seed);
                connection.closeWithoutLeak("seed " + seed);
            }
            assertEquals(List.of(), log.stackTraces());
        }
    }

    @Test
    void endsQuietlyWhereverTheClientLeaves() {
        try (LogCapture log = LogCapture.start()) {
            for (int seed = 0; seed < 500; seed++) {
                var random = new Random(seed);
                Request all = pipeline(random);
                var connection = new Connection(random);
                connection.send(all.text().substring(0, random.nextInt(all.text().length())));
                if (random.nextBoolean()) {
                    connection.channel.close();
                } else {
                    connection.channel.pipeline()
                            .fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
                }
                assertBeginning(all.answers(), connection.answers(), "seed " + seed);
                assertFalse(connection.channel.isActive(), "seed " + seed);
                connection.closeWithoutLeak("seed " + seed);
            }
            assertEquals(List.of(), log.stackTraces());
        }
    }

    /// A request that is cut in its head may get status 400.
    private static void assertBeginning(List<String> all, List<String> answers, String seed) {
        int count = answers.size() - (answers.contains("HTTP/1.1 400") ? 1 : 0);
        assertTrue(count <= all.size(), seed);
        assertEquals(all.subList(0, count), answers.subList(0, count), seed);
    }

    @Test
    void asksForABodyOnlyAfterTheEarlierResponse() {
        var connection = new Connection(new Random(0));
        connection.send("GET /a HTTP/1.1\r\nHost: h\r\n\r\nPUT /b HTTP/1.1\r\nHost: h\r\n"
                + CONTINUE + "Content-Length: 1\r\n\r\n");
        assertEquals(List.of("HTTP/1.1 200", "[/a]", "HTTP/1.1 100"), connection.answers());
        connection.channel.advanceTimeBy(1, TimeUnit.MINUTES);
        connection.channel.runPendingTasks();
        assertFalse(connection.channel.isActive(), "the time limit applies to the body");
    }
}
