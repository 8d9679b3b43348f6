package kv.plugin.sample.echo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.metrics.MetricRegistry;
import kv.tck.http.TestExchange;
import org.junit.jupiter.api.Test;

class EchoHandlerTest {

    private final HttpHandler echo =
            new EchoHandler(MetricRegistry.none());

    @Test
    void claimsOnePrefix() {
        assertEquals(Set.of("/echo"), echo.prefixes());
    }

    @Test
    void answersARequestWithItself() {
        var exchange = new TestExchange("POST", "/echo/a?q=1&q=2", "body");
        echo.handle(exchange);
        assertEquals(200, exchange.status());
        assertEquals("POST /echo/a\nq=1\nq=2\n\nbody", exchange.text());
    }

    @Test
    void keepsBrowsersFromGuessingATypeOfTheBody() {
        var exchange = new TestExchange("POST", "/echo", "<script>alert(1)</script>");
        echo.handle(exchange);
        assertEquals("text/plain; charset=utf-8", exchange.responseHeaders().get("Content-Type"));
        assertEquals("nosniff", exchange.responseHeaders().get("X-Content-Type-Options"));
    }

    @Test
    void returnsBytesThatAreNoText() {
        byte[] body = {0, (byte) 0xFF, '\n'};
        var exchange = new TestExchange("PUT", "/echo", body);
        echo.handle(exchange);
        assertEquals("PUT /echo\n\n\0\u00FF\n",
                new String(exchange.bytes(), StandardCharsets.ISO_8859_1));
    }
}
