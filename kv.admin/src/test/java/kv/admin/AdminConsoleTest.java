package kv.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kv.admin.web.Port;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.AuthStatusResponse;
import kv.api.service.AuthService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.client.ClientSession;
import kv.api.spi.console.ConsoleOptions;
import kv.api.spi.console.OwnMember;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AdminConsoleTest {

    private final AdminConsole console = start("http://127.0.0.1:0");

    @AfterEach
    void close() {
        console.close();
    }

    /// A cluster that offers only some services, and no single members.
    record FewServices(Services services) implements ClientSession {

        FewServices() {
            this(Services.none());
        }

        @Override
        public Services servicesOf(String endpoint) {
            throw new KvException(StatusCode.UNAVAILABLE, "no such endpoint");
        }

        @Override
        public boolean awaitConnected() {
            return false;
        }

        @Override
        public void close() {
            // nothing to close
        }
    }

    private static AdminConsole start(String url) {
        return (AdminConsole) new AdminConsoleProvider().start(ConsoleOptions.local(URI.create(url),
                new FewServices(), () -> "process_resident_memory_bytes 42\n", false));
    }

    /// Sends these lines unchanged. An HTTP client would change some of them.
    private String say(String... lines) throws IOException {
        return say(console, lines);
    }

    private static String say(AdminConsole console, String... lines) throws IOException {
        URI address = console.address();
        try (var socket = new Socket(address.getHost(), address.getPort())) {
            String request = String.join("\r\n", lines) + "\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private String get(String path) throws IOException {
        return say("GET " + path + " HTTP/1.1", "Host: localhost");
    }

    @Test
    void servesThePageAndItsResources() throws IOException {
        assertTrue(get("/").contains("Content-Type: text/html"));
        assertTrue(get("/console.css").contains("Content-Type: text/css"));
        assertTrue(get("/console.js").contains("Content-Type: text/javascript"));
        assertTrue(get("/icon.svg").contains("Content-Type: image/svg+xml"));
        assertTrue(get("/frame/api.js").contains("Content-Type: text/javascript"));
        assertTrue(get("/libraries/uplot.js").contains("export { uPlot as default }"));
        assertTrue(get("/libraries/uplot.css").contains("Content-Type: text/css"));
        assertTrue(get("/other").startsWith("HTTP/1.1 404 "));
    }

    @Test
    void showsKeysOnlyIfEverybodyMayReadThem() throws IOException {
        assertTrue(get("/keys").contains("Content-Type: text/html"));
        for (String path : List.of("/api/v1/keys/names?prefix=", "/api/v1/keys/value?key=a",
                "/api/v1/keys/history?key=a")) {
            assertTrue(get(path).startsWith("HTTP/1.1 403 "), path);
        }
        try (AdminConsole open = AdminConsole.start(ConsoleOptions.local(
                URI.create("http://127.0.0.1:0"), new FewServices(), () -> "", true))) {
            assertTrue(say(open, "GET /api/v1/keys/value?key=a HTTP/1.1", "Host: localhost")
                    .contains("is not served"));
            assertTrue(say(open, "GET /api/v1/keys/value HTTP/1.1", "Host: localhost")
                    .startsWith("HTTP/1.1 400 "));
            assertTrue(say(open, "GET /api/v1/keys/value?key=a HTTP/1.1", "Host: localhost",
                    "Sec-Fetch-Site: cross-site").startsWith("HTTP/1.1 403 "));
        }
    }

    @Test
    void forbidsExternalResources() throws IOException {
        for (String path : List.of("/", "/console.js", "/api/v1/status", "/other")) {
            String answer = get(path);
            assertTrue(answer.contains("Content-Security-Policy: default-src 'none'; "), path);
            assertTrue(answer.contains("X-Frame-Options: DENY"), path);
            assertFalse(answer.contains("\r\nServer:"), path);
        }
    }

    @Test
    void rejectsHostsThatAreNotLoopback() throws IOException {
        for (String host : List.of("evil.example", "127.0.0.1.evil.example", "10.0.0.1:2390")) {
            assertTrue(say("GET / HTTP/1.1", "Host: " + host).startsWith("HTTP/1.1 421 "), host);
        }
        for (String host : List.of("LOCALHOST:1", "127.0.0.1", "127.9.9.9:2390", "[::1]:2390")) {
            assertTrue(say("GET / HTTP/1.1", "Host: " + host).startsWith("HTTP/1.1 200 "), host);
        }
    }

    @Test
    void rejectsOtherSitesAndMethods() throws IOException {
        assertTrue(say("GET /api/v1/status HTTP/1.1", "Host: localhost",
                "Sec-Fetch-Site: cross-site").startsWith("HTTP/1.1 403 "));
        for (String method : List.of("POST", "PUT", "DELETE", "OPTIONS", "HEAD")) {
            String answer = say(method + " / HTTP/1.1", "Host: localhost", "Content-Length: 0");
            assertTrue(answer.startsWith("HTTP/1.1 405 "), method);
            assertTrue(answer.contains("Allow: GET"), method);
        }
    }

    @Test
    void reportsThatTheServerDoesNotRespond() throws IOException {
        String answer = get("/api/v1/status");
        JsonObject document = new Gson().fromJson(
                answer.substring(answer.indexOf("\r\n\r\n") + 4), JsonObject.class);
        assertEquals("down",
                document.getAsJsonObject("verdict").get("level").getAsString());
        assertEquals(42,
                document.getAsJsonObject("figures").get("residentBytes").getAsInt());
        assertFalse(document.has("cluster"));
    }

    @Test
    void saysWithoutALoginThatThereIsNoLeader() throws IOException {
        var auth = (AuthService) Proxy.newProxyInstance(AuthService.class.getClassLoader(),
                new Class<?>[] {AuthService.class}, (proxy, method, arguments) -> {
                    ((Reply<?>) arguments[2]).fail(
                            new KvException(StatusCode.DEADLINE_EXCEEDED, "too late"));
                    return null;
                });
        var leader = new AtomicBoolean();
        try (var alone = AdminConsole.start(ConsoleOptions.local(URI.create("http://127.0.0.1:0"),
                new FewServices(Services.none().with(AuthService.class, auth)),
                () -> "etcd_server_has_leader " + (leader.get() ? 1 : 0) + "\n", false))) {
            String[] health = {"GET /api/v1/health HTTP/1.1", "Host: localhost"};
            assertTrue(say(alone, health).contains("There is no leader"));
            String body = "{\"name\":\"a\",\"password\":\"b\"}";
            assertTrue(say(alone, "POST /api/v1/login HTTP/1.0", "Host: localhost",
                    "Content-Length: " + body.length(), "", body).contains("There is no leader"));
            leader.set(true);
            assertTrue(say(alone, health).endsWith("{}"));
        }
    }

    @Test
    void listensWithoutTlsOnlyOnLoopback() {
        for (String url : List.of("http://0.0.0.0:0", "http://[::]:0", "https://127.0.0.1:0")) {
            var refusal = assertThrows(UncheckedIOException.class, () -> start(url));
            assertTrue(refusal.getMessage().contains("cannot listen on " + url), url);
        }
    }

    @Test
    void rejectsAPortInUse() {
        var refusal = assertThrows(UncheckedIOException.class,
                () -> start(console.address().toString()));
        assertTrue(refusal.getMessage().contains("in use"));
    }

    @Test
    void servesIpv6() throws IOException {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getByName("::1")) != null,
                "this machine lacks the IPv6 address ::1");
        AdminConsole six = start("http://[::1]:0");
        assertEquals("[::1]", six.address().getHost());
        assertTrue(six.address().getPort() > 0);
        six.close();
    }

    /// Starts a console that takes its loopback address for a public one.
    @SuppressWarnings("unchecked") // the console calls only authStatus
    private static AdminConsole startAsPublic(BooleanSupplier hasUsers, boolean unprotected) {
        var auth = (AuthService) Proxy.newProxyInstance(AuthService.class.getClassLoader(),
                new Class<?>[] {AuthService.class}, (proxy, method, arguments) -> {
                    ((Reply<AuthStatusResponse>) arguments[2]).complete(AuthStatusResponse
                            .newBuilder().setEnabled(hasUsers.getAsBoolean()).build());
                    return null;
                });
        Port port = Port.bind(URI.create("http://127.0.0.1:0"), Optional.empty());
        return AdminConsole.start(ConsoleOptions.local(port.address(),
                new FewServices(Services.none().with(AuthService.class, auth)), () -> "",
                unprotected), new Port(port.address(), false, port.tls(), port.socket()));
    }

    @Test
    void aPublicAddressNeedsUsersAndHasNoGuests() throws IOException {
        var hasUsers = new AtomicBoolean();
        assertTrue(assertThrows(UncheckedIOException.class,
                () -> startAsPublic(hasUsers::get, true)).getMessage().contains("needs users"));
        try (AdminConsole closed = startAsPublic(hasUsers::get, false)) {
            assertTrue(say(closed, "GET /api/v1/status HTTP/1.1", "Host: console.example")
                    .startsWith("HTTP/1.1 403 "));
        }
        hasUsers.set(true);
        try (AdminConsole open = startAsPublic(hasUsers::get, true)) {
            String[] request = {"GET /api/v1/status HTTP/1.1", "Host: console.example"};
            assertTrue(say(open, request).startsWith("HTTP/1.1 401 "));
            hasUsers.set(false);
            assertTrue(say(open, request).startsWith("HTTP/1.1 403 "));
        }
    }

    @Test
    void refusesChangesWhileReadOnly() throws IOException {
        try (var readOnly = AdminConsole.start(new ConsoleOptions(URI.create("http://127.0.0.1:0"),
                new FewServices(), () -> "", true, Optional.empty(), "", true, List.of(),
                OwnMember.UNKNOWN))) {
            assertTrue(say(readOnly, "POST /api/v1/transactions/run HTTP/1.1", "Host: localhost")
                    .contains("This console is read-only."));
            assertTrue(say(readOnly, "POST /api/v1/transactions/try HTTP/1.1", "Host: localhost")
                    .contains("KvService is not served"));
        }
    }

    @Test
    void servesNoOtherFiles() throws IOException {
        for (String path : List.of("/AdminConsole.class", "/frame/frame.html", "/frame/",
                "/../../module-info.class", "/%2e%2e/admin/console.js", "/frame/..%2fconsole.js",
                "/frame/..%5cconsole.js", "/AdminConsole.class%00.js")) {
            assertTrue(get(path).matches("(?s)HTTP/1.1 40[04] .*"), path);
        }
    }

    @Test
    void servesMoreLivePagesThanItHasThreads() throws IOException {
        List<Socket> pages = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            var page = new Socket(console.address().getHost(), console.address().getPort());
            pages.add(page);
            page.setSoTimeout(30_000);
            page.getOutputStream().write("GET /api/v1/status/live HTTP/1.1\r\nHost: localhost"
                    .concat("\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            assertEquals("HTTP/1.1 200",
                    new String(page.getInputStream().readNBytes(12), StandardCharsets.US_ASCII));
        }
        for (Socket page : pages) {
            page.close();
        }
    }

    @Test
    void describesItsApi() throws IOException {
        String answer = say("GET /api/v1/openapi.json HTTP/1.0", "Host: localhost");
        JsonObject api = new Gson().fromJson(answer.split("\r\n\r\n")[1], JsonObject.class);
        String deletion = api.getAsJsonObject("paths").get("/keys/delete-all").toString();
        assertTrue(deletion.contains("\"name\":\"Confirmation\",\"in\":\"header\""), deletion);
        assertTrue(deletion.contains("\"prefix64\":"), deletion);
        assertTrue(api.getAsJsonObject("paths").get("/status").toString().contains("$ref"));
        assertTrue(answer.contains("appliedIndex") && !answer.contains("Status.Report"));
        assertEquals(api.getAsJsonObject("components").getAsJsonObject("schemas").keySet(),
                Pattern.compile("#/components/schemas/([^\"]+)").matcher(answer).results()
                        .map(reference -> reference.group(1)).collect(Collectors.toSet()));
    }

    @Test
    void refusesAWrongEscape() throws IOException {
        assertTrue(get("/api/v1/keys/value?key=%zz").startsWith("HTTP/1.1 400 "));
    }

    @Test
    void refusesUnknownParameters() throws IOException {
        assertTrue(get("/api/v1/status?_=1").startsWith("HTTP/1.1 400 "));
    }

    /// Javalin would answer 500, and log a stack trace.
    @Test
    void refusesCutAndMalformedBodies() throws IOException {
        String login = "POST /api/v1/login HTTP/1.1\r\nHost: localhost\r\n";
        assertTrue(sayAndLeave(login + "Content-Length: 9\r\n\r\n{").contains(" 400 "));
        assertTrue(sayAndLeave(login + "Transfer-Encoding: chunked\r\n\r\n1\r\n{\r\nx\r\n")
                .startsWith("HTTP/1.1 400 "));
        assertTrue(sayAndLeave(login + "Content-Type: application/json; charset=none\r\n"
                + "Content-Length: 2\r\n\r\n{}").startsWith("HTTP/1.1 415 "));
    }

    private String sayAndLeave(String request) throws IOException {
        try (var socket = new Socket(console.address().getHost(), console.address().getPort())) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
