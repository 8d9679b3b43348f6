package kv.fuzz.parser;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;
import kv.admin.AdminConsoleProvider;
import kv.api.spi.console.ConsoleOptions;
import kv.api.spi.console.ConsoleProvider;
import kv.fuzz.rig.Bytes;
import kv.fuzz.rig.FixedCluster;
import kv.fuzz.rig.Target;

/// A request to a console on loopback, in front of a [FixedCluster]: a line with method and path,
/// further headers, an empty line and the body. The target adds the length, and confirms a change
/// that asks for it. Each request must get a response, and not with the status 500.
public final class ConsoleTarget implements Target {

    static final String API = "/api/v1/";

    private static final int CONFIRMATION_REQUIRED = 428;
    /// The statuses for a request that the console cannot read.
    private static final List<Integer> UNREADABLE = List.of(400, 405, 415, 421, 428);

    private final ConsoleProvider.Console console = new AdminConsoleProvider().start(ConsoleOptions
            .local(URI.create("http://127.0.0.1:0"), new FixedCluster(), () -> "", true));

    private record Response(List<String> head, String body) {
        int status() {
            return Integer.parseInt(head.getFirst().split(" ")[1]);
        }

        String cookie() {
            return head.stream().filter(line -> line.startsWith("Set-Cookie:"))
                    .map(line -> line.split("[ ;]")[1]).collect(Collectors.joining("; "));
        }
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        String[] parts = Bytes.text(input).split("\n\n", 2);
        String body = parts.length > 1 ? parts[1] : "";
        Response response = send(parts[0], body);
        if (response.status() == CONFIRMATION_REQUIRED) {
            response = confirm(parts[0], body);
        }
        return !UNREADABLE.contains(response.status());
    }

    private Response confirm(String head, String body) throws IOException {
        String call = head.lines().findFirst().orElseThrow().replace("POST " + API, "");
        Response question = send("POST " + API + "confirmations",
                "{\"call\":\"" + call + "\",\"request\":" + body + "}");
        if (question.status() != 200) {
            return question;
        }
        String token = JsonParser.parseString(question.body())
                .getAsJsonObject().get("token").getAsString();
        return send(head + "\nCookie: " + question.cookie() + "\nConfirmation: " + token, body);
    }

    /// With HTTP/1.0, the body of a response is not chunked.
    private Response send(String head, String body) throws IOException {
        String request = (head + "\n").replaceFirst("\n", " HTTP/1.0\nHost: localhost\n")
                + "Content-Length: " + body.length() + "\n\n";
        try (var socket = new Socket(console.address().getHost(), console.address().getPort())) {
            socket.setSoLinger(true, 0); // or closed connections would use up the local ports
            socket.getOutputStream().write(Bytes.of(request.replace("\n", "\r\n") + body));
            socket.shutdownOutput();
            var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
            List<String> lines = in.lines().takeWhile(line -> !line.isEmpty()).toList();
            assertNotEquals(List.of(), lines, "there is no response");
            boolean endless = lines.stream().anyMatch(line -> line.contains("text/event-stream"));
            var response = new Response(lines, endless ? "" : in.readAllAsString());
            assertNotEquals(500, response.status(), response.body());
            return response;
        }
    }

    @Override
    public List<byte[]> seeds() throws IOException {
        return ConsoleRequests.of(send("GET " + API + "openapi.json", "").body());
    }

    @Override
    public boolean listensOn(String host, int port) {
        return List.of("127.0.0.1", "localhost").contains(host)
                && port == console.address().getPort();
    }

    @Override
    public void close() {
        console.close();
    }
}
