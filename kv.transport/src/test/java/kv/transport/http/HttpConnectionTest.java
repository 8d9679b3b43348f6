package kv.transport.http;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DecoderException;
import io.netty.util.ReferenceCountUtil;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLException;
import kv.api.service.CallContext;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.metrics.MetricRegistry;
import kv.testing.LogCapture;
import kv.transport.RawClient;
import kv.transport.TestPort;
import kv.transport.netty.ReadGate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A connection without a socket. The test decides what is sent and when the connection ends.
class HttpConnectionTest {

    private final List<HttpExchange> asked = new ArrayList<>();
    private final HttpProtocol protocol = new HttpProtocol(
            HttpConfig.standard(AccessControl.none()),
            List.of(TestPort.handler("/", asked::add)), MetricRegistry.none());

    /// Simulates a client that reads no responses: writes never complete.
    private static final class Deaf extends ChannelOutboundHandlerAdapter {

        @Override
        public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
            ReferenceCountUtil.release(message);
        }
    }

    private static ByteBuf bytes(String text) {
        return Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII);
    }

    @Test
    void dropsRequestsAfterTheLastResponse() {
        var channel = new EmbeddedChannel(new ReadGate(), new Deaf());
        protocol.adopt(channel, bytes("GET / HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n"));
        asked.getFirst().respond(200, Map.of(), new byte[0]);
        ByteBuf further = bytes("POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 4\r\n\r\nmore");
        channel.writeInbound(further);
        assertEquals(0, further.refCnt());
        assertEquals(1, asked.size());
    }

    @Test
    void acceptsLineFeedsInTheHead() {
        var channel = new EmbeddedChannel(new ReadGate());
        protocol.adopt(channel, bytes("PUT / HTTP/1.1\nHost: h\r"));
        channel.writeInbound(bytes("\nA: b\nContent-Length: 2\n\n\n\n"));
        assertEquals("\n\n", new String(asked.getFirst().body(), StandardCharsets.US_ASCII));
        assertEquals("b", asked.getFirst().header("A").orElseThrow());
        channel.finishAndReleaseAll();
    }

    /// A proxy that knows only CRLF sees one request here.
    @Test
    void servesNoRequestAfterOneWithLineFeeds() {
        var channel = new EmbeddedChannel(new ReadGate());
        protocol.adopt(channel,
                bytes("GET / HTTP/1.1\r\nHost: h\n\nGET /hidden HTTP/1.1\r\nHost: h\r\n\r\n"));
        asked.getFirst().respond(200, Map.of(), new byte[0]);
        channel.runPendingTasks();
        assertEquals(1, asked.size());
        assertFalse(channel.isActive());
        channel.finishAndReleaseAll();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\r\n1\na\r\n0\r\n\r\n", "\r\n1;x\na\r\n0\r\n\r\n",
        "\r\n1\r\na\n0\r\n\r\n", "\r\n0\n\r\n", "A: b\rC: d\r\n\r\n0\r\n\r\n"})
    void refusesOtherEndsOfLines(String rest) {
        var channel = new EmbeddedChannel(new ReadGate());
        protocol.adopt(channel,
                bytes("POST / HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n" + rest));
        assertEquals(List.of(), asked);
        assertFalse(channel.isActive());
        channel.finishAndReleaseAll();
    }

    /// The stop would take ten minutes if it waited for the idle response.
    @Test
    @Timeout(60)
    void aStopWaitsForRunningResponsesButNotForIdleOnes() throws Exception {
        var running = new LinkedBlockingQueue<HttpExchange>();
        try (TestPort port = new TestPort().with("/", running::add).with(HttpConfig
                        .standard(AccessControl.none()).withTimeouts(60_000, 60_000, 600_000))
                        .open();
                RawClient idle = port.client(); RawClient busy = port.client()) {
            idle.say("GET / HTTP/1.1\r\nHost: h\r\n\r\n");
            running.take().mayIdle();
            busy.say("GET / HTTP/1.1\r\nHost: h\r\n\r\n");
            HttpExchange late = running.take();
            Thread stop = Thread.startVirtualThread(port::close);
            assertEquals("", idle.hearAll());
            late.respond(200, Map.of(), new byte[0]);
            assertTrue(busy.hearAll().startsWith("HTTP/1.1 200"));
            stop.join();
        }
    }

    @Test
    void ignoresResponsesToDisconnectedClients() {
        var channel = new EmbeddedChannel(new ReadGate());
        protocol.adopt(channel, bytes("GET / HTTP/1.1\r\nHost: h\r\n\r\n"));
        channel.close();
        ChannelExchange exchange = (ChannelExchange) asked.getFirst();
        assertDoesNotThrow(() -> exchange.rest(false));
        assertDoesNotThrow(() -> exchange.respond(200, Map.of(), new byte[0]));
    }

    @Test
    void aPipelinedRequestIsCancelledFromItsStartIfItsClientHasLeft() {
        var channel = new EmbeddedChannel(new ReadGate());
        protocol.adopt(channel, bytes("GET / HTTP/1.1\r\nHost: h\r\n\r\n".repeat(2)));
        channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        asked.getFirst().respond(200, Map.of(), new byte[0]);
        assertTrue(asked.get(1).caller().cancelled());
        channel.finishAndReleaseAll();
    }

    /// Only epoll reports the end of a stream that is not being read.
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    @Timeout(60)
    void aCallIsCancelledWhenItsClientLeavesEvenIfReadingIsPaused(int requests) throws Exception {
        assumeTrue(requests == 1 || TestPort.LOOPS.epoll());
        var running = new LinkedBlockingQueue<CallContext>();
        var cancelled = new CountDownLatch(1);
        try (TestPort port = new TestPort().with("/", one -> running.add(one.caller())).open()) {
            try (RawClient client = port.client()) {
                client.say("GET / HTTP/1.1\r\nHost: h\r\n\r\n".repeat(requests));
                running.take().onCancel(cancelled::countDown);
            }
            cancelled.await();
        }
    }

    @Test
    void anInvalidTlsRecordEndsTheConnectionQuietly() {
        var channel = new EmbeddedChannel(new ReadGate());
        protocol.adopt(channel, bytes("GET /"));
        try (LogCapture log = LogCapture.start()) {
            channel.pipeline().fireExceptionCaught(new DecoderException(new SSLException("bad")));
            assertFalse(channel.isActive());
            assertEquals(List.of(), log.stackTraces());
        }
    }
}
