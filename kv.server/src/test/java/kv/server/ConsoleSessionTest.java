package kv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.service.AuthService;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.MaintenanceService;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.client.ClientSession;
import kv.server.console.ConsoleSession;
import kv.server.flags.Flags;
import kv.transport.tls.file.OwnCertificate;
import kv.transport.tls.file.TlsFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests to which servers the console of a member sends a login.
class ConsoleSessionTest {

    /// Only calls for the console's own member would go there.
    private static final URI OWN_URL = URI.create("https://127.0.0.1:0");
    private static final Map<String, String> LOGIN = Map.of("token", "secret.1");

    private static List<TlsFile> othersFiles;
    private static List<TlsFile> unrelatedFiles;
    private static TestServer other;
    private static String url;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        othersFiles = OwnCertificate.files("", directory.resolve("a"), List.of("127.0.0.1"), 1);
        unrelatedFiles = OwnCertificate.files("", directory.resolve("b"), List.of("127.0.0.1"), 1);
        other = TestServer.start(directory.resolve("data"), "--listen-client-urls=" + OWN_URL,
                "--cert-file=" + othersFiles.getFirst().path(),
                "--key-file=" + othersFiles.getLast().path());
        url = other.url().toString();
    }

    @AfterAll
    static void stop() {
        other.close();
    }

    private static ClientSession session(URI own, List<TlsFile> files, String... flags) {
        List<String> arguments = new ArrayList<>(List.of(flags));
        if (!files.isEmpty()) {
            arguments.add("--cert-file=" + files.getFirst().path());
            arguments.add("--key-file=" + files.getLast().path());
        }
        return new ConsoleSession(
                ServiceLoader.load(ClientProvider.class).findFirst().orElseThrow(),
                ((Flags.Request.Run) Flags.read(arguments, Map.of())).config(), own);
    }

    private static ClientCall call(Map<String, String> metadata) {
        return ClientCall.within(Duration.ofSeconds(20)).with(metadata);
    }

    private static void askStatus(ClientSession session, Map<String, String> metadata) {
        var reply = new AwaitedReply<StatusResponse>();
        session.servicesOf(url).find(MaintenanceService.class).orElseThrow()
                .status(call(metadata), StatusRequest.getDefaultInstance(), reply);
        assertTrue(reply.await().getRaftTerm() > 0);
    }

    private static void assertGetsNoLogin(ClientSession session) {
        askStatus(session, Map.of());
        assertTrue(session.page(url, "/metrics").contains("etcd_server_has_leader"));
        assertEquals(ClientSession.UNVERIFIED,
                assertThrows(KvException.class, () -> askStatus(session, LOGIN)).getMessage());
        assertEquals(ClientSession.UNVERIFIED, assertThrows(KvException.class,
                () -> session.post(url, "/kvd/members", "{}", call(LOGIN))).getMessage());
        assertEquals(Optional.empty(), session.servicesOf(url).find(AuthService.class));
    }

    @Test
    void anUnverifiedMemberIsCalledOnlyWithoutALogin() {
        try (ClientSession generated = session(OWN_URL, List.of(), "--auto-tls");
                ClientSession named = session(OWN_URL, unrelatedFiles);
                ClientSession plain = session(URI.create("http://127.0.0.1:0"), List.of())) {
            List.of(generated, named, plain).forEach(ConsoleSessionTest::assertGetsNoLogin);
        }
    }

    @Test
    void theOwnMemberGetsTheLogin() {
        try (ClientSession session =
                session(other.url(), List.of(), "--auto-tls", "--advertise-client-urls=" + url)) {
            askStatus(session, LOGIN);
        }
    }

    @Test
    void aMemberWithTheSameCertificateOrTheConfiguredCaGetsTheLogin() {
        try (ClientSession same = session(OWN_URL, othersFiles);
                ClientSession trusting = session(OWN_URL, unrelatedFiles,
                        "--trusted-ca-file=" + othersFiles.getFirst().path())) {
            askStatus(same, LOGIN);
            askStatus(trusting, LOGIN);
        }
    }

    @Test
    void ifTheCaHasSignedTheOwnCertificateNoOtherIsAccepted() {
        try (ClientSession session = session(OWN_URL, unrelatedFiles,
                "--trusted-ca-file=" + unrelatedFiles.getFirst().path())) {
            String refusal = assertThrows(KvException.class, () -> askStatus(session, Map.of()))
                    .getMessage();
            assertTrue(refusal.contains("certificate"), refusal);
        }
    }
}
