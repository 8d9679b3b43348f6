package kv.transport.http;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.metrics.MetricRegistry;
import kv.testing.Stretch;
import kv.transport.TestPort;
import kv.transport.netty.ReadGate;
import org.junit.jupiter.api.Test;

/// Each part of an HTTP/1.1 request at its limit.
class HttpStretchTest {

    private static final int READ_BYTES = 16 * 1024;
    private static final String HOST = " HTTP/1.1\r\nHost: h\r\n";
    private static final HttpConfig CONFIG =
            HttpConfig.standard(new AccessControl(
                    true, Set.of("http://a"), Set.of("h"), Stream::empty, () -> false));

    private final HttpProtocol protocol = new HttpProtocol(CONFIG,
            List.of(TestPort.handler("/a/b", HttpStretchTest::answer)), MetricRegistry.none());

    private static void answer(HttpExchange exchange) {
        ((ForwardableExchange) exchange).headers();
        if (exchange.webSocket("").isEmpty()) {
            TestPort.says("ok").accept(exchange);
        }
    }

    private void serve(String request) {
        serve(request, READ_BYTES);
    }

    private void serve(String request, int readBytes) {
        var channel = new EmbeddedChannel(new ReadGate());
        protocol.adopt(channel, Unpooled.EMPTY_BUFFER);
        ByteBuf bytes = Unpooled.wrappedBuffer(request.getBytes(StandardCharsets.ISO_8859_1));
        while (bytes.isReadable() && channel.isActive()) {
            channel.writeInbound(
                    bytes.readRetainedSlice(Math.min(readBytes, bytes.readableBytes())));
        }
        assertFalse(channel.outboundMessages().isEmpty());
        channel.finishAndReleaseAll();
    }

    @Test
    void targets() {
        Stretch.upTo(CONFIG.maxHeaderBytes(), this::serve).check(
                "GET <</a>>" + HOST + "\r\n",
                "GET /a/b<</%41>>" + HOST + "\r\n",
                "GET <</a/..//.>>" + HOST + "\r\n",
                "GET /a/b?<<a{n}=%41&>>" + HOST + "\r\n",
                "GET http://<<a:>>/a/b" + HOST + "\r\n");
    }

    @Test
    void headers() {
        Stretch.upTo(CONFIG.maxHeaderBytes(), this::serve).check(
                "GET /a/b" + HOST + "<<a{n}: b\r\n>>\r\n",
                "GET /a/b" + HOST + "<<Connection: a\r\n>>\r\n",
                "GET /a/b" + HOST + "Connection: <<a, >>\r\n\r\n",
                "GET /a/b" + HOST + "A: b\r\n<< c\r\n>>\r\n",
                "GET /a/b" + HOST + "Origin: http://<<a.>>\r\n\r\n",
                "GET /a/b HTTP/1.1\r\nHost: <<1:>>\r\n\r\n");
    }

    @Test
    void bodies() {
        String chunked = "POST /a/b" + HOST + "Transfer-Encoding: chunked\r\n\r\n";
        Stretch.upTo(CONFIG.maxHeaderBytes(), this::serve).check(
                chunked + "<<1\r\na\r\n>>0\r\n\r\n",
                chunked + "1<<;a=b>>\r\na\r\n0\r\n\r\n",
                chunked + "0\r\nA: b\r\n<< c\r\n>>\r\n",
                chunked + "1\r\na\r\n0\r\nA: b\r\n<< c\r\n>>\r\n",
                chunked + "0\r\n<<a{n}: b\r\n>>\r\n");
    }

    @Test
    void aWebSocketMessageOfManyFrames() {
        // A text frame, continuation frames and a final one, each masked and with one byte.
        Stretch.upTo(CONFIG.maxHeaderBytes(), this::serve).check("GET /a/b" + HOST
                + "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
                + "Sec-WebSocket-Key: a\r\n\r\n"
                + "\1\201\0\0\0\0a<<\0\201\0\0\0\0a>>\200\201\0\0\0\0a");
    }

    @Test
    void aLineThatArrivesInManyReads() {
        Stretch.upTo(CONFIG.maxHeaderBytes(), request -> serve(request, 32))
                .check("GET /<<a>>" + HOST + "\r\n");
    }
}
