package kv.server.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import kv.member.config.Discovery;
import kv.net.IpAddresses;
import org.junit.jupiter.api.Test;

class WebRegistryTest {

    private static final String SIZE = "200 OK\r\n\r\n{\"node\":{\"value\":\"3\"}}";

    private final List<String> requests = new CopyOnWriteArrayList<>();

    /// Responds to one connection with each of the texts.
    private void serve(ServerSocket server, String... responses) {
        for (String response : responses) {
            try (Socket client = server.accept()) {
                var in = new BufferedReader(
                        new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
                requests.add(in.lines().takeWhile(line -> !line.isEmpty()).toList().getFirst());
                client.getOutputStream().write(
                        ("HTTP/1.0 " + response).getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private int size(String url, String... responses) throws IOException {
        try (var proxy = new ServerSocket(0, 0, IpAddresses.literal("127.0.0.1"));
                var registry = new WebRegistry(new Discovery.Web(URI.create(url),
                        Optional.of(URI.create("http://127.0.0.1:" + proxy.getLocalPort()))))) {
            Thread.startVirtualThread(() -> serve(proxy, responses));
            return registry.size();
        }
    }

    @Test
    void followsARedirectBetweenNamesWithUnderscores() throws IOException {
        assertEquals(3, size("http://a_b.test/token",
                "307 Moved\r\nLocation: http://c_d.test:1/x?y\r\n\r\n", SIZE));
        assertEquals(List.of("GET http://a_b.test/token/_config/size HTTP/1.1",
                "GET http://c_d.test:1/x?y HTTP/1.1"), requests);
    }

    @Test
    void refusesAnAnswerOfTheWrongShape() {
        assertThrows(Registry.Refused.class,
                () -> size("http://a_b.test/token", "200 OK\r\n\r\n{\"node\":1}"));
    }

    @Test
    void asksTheProxyForATunnelToAnHttpsUrl() {
        var failure = assertThrows(Registry.Unavailable.class,
                () -> size("https://a_b.test/token", "403 Forbidden\r\n\r\n"));
        assertTrue(failure.getMessage().endsWith("the proxy responds with 403 Forbidden"),
                failure::getMessage);
        assertEquals(List.of("CONNECT a_b.test:443 HTTP/1.1"), requests);
    }
}
