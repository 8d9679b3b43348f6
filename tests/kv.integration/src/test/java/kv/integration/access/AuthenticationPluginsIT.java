package kv.integration.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import kv.api.spi.authentication.AuthenticatorProvider;
import kv.harness.Await;
import kv.harness.PemCertificate;
import kv.harness.PluginJar;
import kv.harness.ProcessMember;
import kv.integration.console.ConsoleClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests authentication through the image's `oidc` plugin, with an issuer on loopback, and through
/// an installed plugin that checks passwords.
@Tag("long")
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AuthenticationPluginsIT {

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private KeyPair key;
    private HttpsServer issuer;
    private Path data;
    private ProcessMember server;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2_048);
        key = generator.generateKeyPair();
        var certificate = PemCertificate.selfSigned(folder.resolve("issuer.pem"), "/CN=issuer");
        startIssuer(certificate);
        data = folder.resolve("data");
        server = ProcessMember.kvd(data).start("--bcrypt-cost=4", "--enable-v2",
                "--listen-admin-urls=http://127.0.0.1:0",
                "--plugin-dir=" + PluginJar.createIn(folder.resolve("plugins"),
                        AuthenticatorProvider.class, DirectoryPlugin.class),
                "--plugin-option=oidc.issuer=" + issuerUrl(), "--plugin-option=oidc.audiences=kvd",
                "--plugin-option=oidc.ca-file=" + certificate.file());
        for (String command : List.of("user add root:secret", "user add oidc:ann --no-password",
                "user add oidc:admin --no-password", "user add dir-bob:unused", "role add app",
                "role grant-permission app readwrite app/ --prefix", "user grant-role oidc:ann app",
                "user grant-role oidc:admin root", "user grant-role dir-bob app", "auth enable")) {
            server.etcdctl().succeed(List.of(command.split(" ")));
        }
        String token = token("ann", 600);
        Await.until("the issuer's keys are fetched", () -> server.etcdctl()
                .run("--user", "oidc", "--password", token, "get", "app/a").exitCode() == 0);
    }

    private void startIssuer(PemCertificate certificate) throws Exception {
        issuer = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer.setHttpsConfigurator(new HttpsConfigurator(certificate.sslContext()));
        // One JSON document serves both as the OIDC discovery document and as the key set.
        byte[] document = json("{'issuer':'%s','jwks_uri':'%1$s','keys':[{'kty':'RSA','e':'AQAB',"
                + "'n':'%s'}]}", issuerUrl(),
                base64(((RSAPublicKey) key.getPublic()).getModulus().toByteArray()));
        issuer.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, document.length);
                exchange.getResponseBody().write(document);
            }
        });
        issuer.start();
    }

    @AfterAll
    void stop() {
        server.close();
        issuer.stop(0);
        http.close();
    }

    private String issuerUrl() {
        return "https://127.0.0.1:" + issuer.getAddress().getPort();
    }

    private static byte[] json(String format, Object... values) {
        return format.replace('\'', '"').formatted(values).getBytes(UTF_8);
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private String token(String subject, int seconds) throws GeneralSecurityException {
        String signed = base64(json("{'alg':'RS256'}")) + "."
                + base64(json("{'iss':'%s','aud':'kvd','sub':'%s','exp':%d}",
                        issuerUrl(), subject, Instant.now().getEpochSecond() + seconds));
        var signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(key.getPrivate());
        signature.update(signed.getBytes(UTF_8));
        return signed + "." + base64(signature.sign());
    }

    private void assertPut(String expected, String user, String password, String name)
            throws IOException {
        String output = server.etcdctl()
                .run("--user", user, "--password", password, "put", name, "value").output();
        assertTrue(output.strip().endsWith(expected), output);
    }

    private HttpResponse<InputStream> send(String path, String authorization, String body)
            throws Exception {
        return http.send(HttpRequest.newBuilder(server.clientUrl().resolve(path))
                .header("Authorization", authorization)
                .POST(HttpRequest.BodyPublishers.ofByteArray(json(body))).build(),
                HttpResponse.BodyHandlers.ofInputStream());
    }

    private int status(String path, String authorization, String body) throws Exception {
        HttpResponse<InputStream> response = send(path, authorization, body);
        response.body().close();
        return response.statusCode();
    }

    private void assertNotRecorded(String secret) throws IOException {
        assertFalse(server.log().contains(secret));
        try (Stream<Path> files = Files.list(data.resolve("member/wal"))) {
            Path wal = files.filter(file -> file.toString().endsWith(".wal")).findAny().get();
            try (InputStream in = Files.newInputStream(wal)) {
                String entries = new String(in.readNBytes(1 << 20), ISO_8859_1);
                assertTrue(entries.contains("dir-bob"));
                assertFalse(entries.contains(secret));
            }
        }
    }

    @Test
    void aTokenServesAsThePasswordOfUnchangedClients() throws Exception {
        String token = token("ann", 600);
        assertPut("OK", "oidc:ann", token, "app/a");
        assertPut("permission denied", "oidc", token, "other");
        assertPut("invalid user ID or password", "oidc:admin", token, "app/a");
        assertPut("invalid user ID or password", "oidc", token("root", 600), "app/a");
        try (Client client = Client.builder().endpoints(server.clientUrl())
                .user(ByteSequence.from("oidc", UTF_8)).password(ByteSequence.from(token, UTF_8))
                .build()) {
            assertEquals(1,
                    client.getKVClient().get(ByteSequence.from("app/a", UTF_8)).join().getCount());
        }
        assertNotRecorded(token);
    }

    @Test
    void aTokenServesWithoutALogin() throws Exception {
        String put = "{'key':'YXBwL2I='}";
        assertEquals(200, status("/v3/kv/put", "Bearer " + token("ann", 601), put));
        assertEquals(401, status("/v3/kv/put", "Bearer " + token("ann", -1), put));
        assertEquals(403, status("/v3/auth/user/list", token("ann", 602), "{}"));
        assertEquals(200, status("/v3/auth/user/list", token("admin", 600), "{}"));
    }

    @Test
    void theV2ApiTakesTheTokenOfAnAdministrator() throws Exception {
        for (String subject : List.of("ann", "admin")) {
            String login = Base64.getEncoder()
                    .encodeToString(("oidc:" + token(subject, 603)).getBytes(UTF_8));
            assertEquals(subject.equals("admin") ? 201 : 401,
                    status("/v2/keys/queue", "Basic " + login, ""));
        }
    }

    @Test
    void theConsoleWantsTheNameOfTheUser() throws Exception {
        var console = new ConsoleClient(http, server.consoleUrl(), "");
        String login = "{'name':'%s','password':'" + token("ann", 605) + "'}";
        assertEquals(401, console.post("login", login.formatted("oidc")).statusCode());
        assertEquals(200, console.post("login", login.formatted("oidc:ann")).statusCode());
    }

    @Test
    void aWatchEndsWithItsToken() throws Exception {
        assertEquals(200, status("/v3/maintenance/status", token("ann", 604), "{}"));
        try (InputStream body = send("/v3/watch", token("ann", 3),
                "{'create_request':{'key':'YXBwL2M='}}").body()) {
            List<String> lines = new String(body.readAllBytes(), UTF_8).lines().toList();
            assertTrue(lines.getFirst().contains("\"created\":true"), lines.toString());
            assertTrue(lines.getLast().contains("invalid auth token"), lines.toString());
        }
    }

    @Test
    void anInstalledPluginChecksPasswords() throws Exception {
        assertPut("OK", "dir-bob", DirectoryPlugin.PASSWORD, "app/d");
        assertPut("invalid user ID or password", "dir-bob", "unused", "app/d");
        assertPut("invalid user ID or password", "dir-eve", DirectoryPlugin.PASSWORD, "app/d");
        assertPut("OK", "root", "secret", "app/d");
        assertNotRecorded(DirectoryPlugin.PASSWORD);
    }
}
