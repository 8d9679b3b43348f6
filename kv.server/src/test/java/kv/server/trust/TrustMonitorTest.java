package kv.server.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.security.auth.x500.X500Principal;
import kv.api.KvException;
import kv.api.events.EventKind;
import kv.api.report.ReportJson;
import kv.api.report.TrustReport;
import kv.api.report.TrustReport.Port;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.call.local.LocalCall;
import kv.server.flags.Flags;
import kv.server.port.TlsPorts;
import kv.store.file.DiskFiles;
import kv.testing.Polling;
import kv.transport.tls.file.CertificateAuthority;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Replaces real TLS files under a member's ports, and reads the calls, events and saved state.
class TrustMonitorTest {

    private static final Instant TOMORROW = Instant.now().plus(Duration.ofDays(1));

    @TempDir
    private Path directory;
    private final List<EventKind> events = new CopyOnWriteArrayList<>();
    private CertificateAuthority authority;
    private X509Certificate certificate;
    private TlsPorts ports;
    private TrustMonitor monitor;

    @BeforeEach
    void writeCertificates() throws Exception {
        Files.createDirectories(directory.resolve("member"));
        authority = CertificateAuthority.create(new X500Principal("CN=ca"), TOMORROW);
        KeyPair keys = CertificateAuthority.newKeys();
        certificate = authority.sign(
                new X500Principal("CN=m1"), keys.getPublic(), List.of("127.0.0.1"), TOMORROW);
        write("ca.pem", CertificateAuthority.pem(authority.certificate()));
        write("m1.pem", CertificateAuthority.pem(certificate));
        write("m1.key", CertificateAuthority.pem(keys.getPrivate()));
        revoke(1, 2);
    }

    @AfterEach
    void stop() {
        if (monitor != null) {
            monitor.close();
            ports.close();
        }
    }

    private void write(String name, String text) throws IOException {
        Files.move(Files.writeString(directory.resolve("new"), text), directory.resolve(name),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private String list(long... serials) throws Exception {
        Map<BigInteger, Instant> revoked = new HashMap<>();
        for (long serial : serials) {
            revoked.put(BigInteger.valueOf(serial), Instant.now());
        }
        return authority.signRevocationList(revoked);
    }

    private void revoke(long... serials) throws Exception {
        write("ca.crl", list(serials));
    }

    private void restart() throws IOException {
        restart("https", "client-crl-file: " + directory.resolve("ca.crl"));
    }

    private void restart(String scheme, String setting) throws IOException {
        stop();
        write("kvd.yml", """
                data-dir: %1$s
                tls-provider: java
                listen-client-urls: %2$s://127.0.0.1:0
                advertise-client-urls: %2$s://127.0.0.1:0
                client-transport-security:
                  cert-file: %1$s/m1.pem
                  key-file: %1$s/m1.key
                  trusted-ca-file: %1$s/ca.pem
                """.formatted(directory, scheme) + setting);
        Flags.Request.Run run = settings();
        var history = new RevocationHistory(DiskFiles.INSTANCE, directory);
        ports = new TlsPorts(run.config(), history::revoked);
        monitor = new TrustMonitor(
                history, run.source(), ports.trust(), (kind, detail) -> events.add(kind));
        monitor.start(MetricRegistry.none());
    }

    private Flags.Request.Run settings() {
        List<String> flags = List.of("--config-file=" + directory.resolve("kvd.yml"));
        return (Flags.Request.Run) Flags.read(flags, Map.of());
    }

    private TrustReport call(String name) {
        LocalCall call = monitor.calls().stream().filter(one -> one.name().equals(name))
                .findFirst().orElseThrow();
        assertEquals(LocalCall.Rights.ROOT, call.rights());
        Object answer = call.handler().answer(new JsonObject(), "root");
        return ReportJson.read(ReportJson.text(answer), TrustReport.class);
    }

    private Port clientPort() {
        return call(TrustReport.CALL).port(TrustReport.CLIENT).orElseThrow();
    }

    private List<String> lostSerials() {
        return call(TrustReport.CALL).lostRevocations().stream()
                .flatMap(loss -> loss.lost().serials().stream()).toList();
    }

    /// Whether the client port admits the member's own certificate.
    private boolean admits() {
        return ports.toClientPorts().refusalBy(ports.trust().getFirst().context()).isEmpty();
    }

    private void revokeCertificate() throws Exception {
        write("ca.crl", authority.signRevocationList(
                Map.of(certificate.getSerialNumber(), Instant.now())));
    }

    @Test
    void aCertificateStaysRevokedUntilTheLossIsAccepted() throws Exception {
        revokeCertificate();
        restart();
        revoke();
        Polling.await("the loss is recorded", () -> !events.isEmpty());
        assertFalse(admits());
        restart("https", "");
        assertFalse(admits());

        call(TrustReport.ACCEPT_CALL);
        assertTrue(admits());
        restart();
        assertTrue(admits());
    }

    @Test
    void aNewAuthorityOfTheSameNameMayUseTheNumberAgain() throws Exception {
        final CertificateAuthority next = authority;
        authority = CertificateAuthority.create(new X500Principal("CN=ca"), TOMORROW);
        write("ca.pem", CertificateAuthority.pem(authority.certificate()));
        revokeCertificate();
        restart();
        write("ca.pem", CertificateAuthority.pem(next.certificate()));
        restart();

        authority = next;
        revoke();
        restart();
        assertEquals(1, lostSerials().size());
        assertTrue(admits());
    }

    /// As in a rotation by `kvd init`.
    @Test
    void theListOfTheNewestAuthoritySpeaksForItsPredecessor() throws Exception {
        String old = CertificateAuthority.pem(authority.certificate());
        long second = Instant.now().getEpochSecond();
        Polling.await("the next second", () -> Instant.now().getEpochSecond() > second);
        authority = CertificateAuthority.create(new X500Principal("CN=next"), TOMORROW);
        write("ca.pem", old + CertificateAuthority.pem(authority.certificate()));
        revokeCertificate();
        restart();
        revoke();
        restart();
        assertFalse(admits());
    }

    /// A script creates both in the same second.
    @Test
    void aListDoesNotSpeakForAnAuthorityOfTheSameAge() throws Exception {
        authority = CertificateAuthority.create(new X500Principal("CN=other"), TOMORROW);
        final CertificateAuthority other = authority;
        writeCertificates();
        write("ca.pem", CertificateAuthority.pem(other.certificate())
                + CertificateAuthority.pem(authority.certificate()));
        authority = other;
        revokeCertificate();
        restart();
        revoke();
        restart();
        assertTrue(admits());
    }

    @Test
    void aProxyRefusesWhatItsEarlierListsHaveNamed() throws Exception {
        revokeCertificate();
        restart();
        stop();
        ports = new TlsPorts(settings().config());
        revoke();
        Polling.await("the list is read",
                () -> ports.trust().getFirst().context().revoked().serials().isEmpty());
        assertFalse(admits());
    }

    @Test
    void keepsTheListForAConsoleBesideAGeneratedCertificate() throws Exception {
        var run = (Flags.Request.Run) Flags.read(List.of("--data-dir=" + directory, "--auto-tls",
                "--listen-client-urls=https://127.0.0.1:0", "--advertise-client-urls=https://a:1",
                "--tls-provider=java", "--client-crl-file=" + directory.resolve("ca.crl")),
                Map.of());
        try (var generated = new TlsPorts(run.config())) {
            assertEquals(2, generated.trust().getFirst().context().revoked().serials().size());
        }
    }

    @Test
    void aNumberWithoutIssuerOnlyWarnsUntilAListHasItAgain() throws Exception {
        String line = "client " + certificate.getSerialNumber().toString(16) + "\n";
        write("member/revocations", line + "peer 7\n");
        revoke();
        restart();
        assertEquals(2, lostSerials().size());
        assertTrue(admits());

        revokeCertificate();
        restart();
        restart("https", "");
        assertFalse(admits());
        String saved = Files.readString(directory.resolve("member/revocations"));
        assertEquals(" " + line + "peer 7\n", saved.replaceFirst("\\w+:\\w+", ""),
                "0.10 finds its lines at the ends");
    }

    @Test
    void reportsWhatIsInUseAndNotAnInvalidFile() throws Exception {
        restart();
        write("ca.crl", "cut");
        Polling.await("the list is read", () -> !clientPort().failures().isEmpty());

        assertEquals(List.of("1", "2"), clientPort().revocations().serials());
        assertEquals(TrustReport.digest(certificate), clientPort().certificate().digest());
        assertEquals(directory.resolve("ca.pem").toString(), clientPort().authorities().file());
        assertEquals(List.of(), lostSerials());
    }

    @Test
    void tellsAChangedConfigFileFromTheOneAtTheStart() throws Exception {
        restart();
        String atStart = TrustReport.digest(Files.readAllBytes(directory.resolve("kvd.yml")));
        write("kvd.yml", "abc");

        TrustReport.ConfigFile config = call(TrustReport.CALL).config();
        assertEquals(atStart, config.digestAtStart());
        assertTrue(config.digestOnDisk().startsWith("ba7816bf8f01cfea"));
        Files.delete(directory.resolve("kvd.yml"));
        assertEquals("", call(TrustReport.CALL).config().digestOnDisk());
    }

    @Test
    void ignoresOrderDuplicatesAndComments() throws Exception {
        String first = CertificateAuthority.pem(authority.certificate());
        String second = CertificateAuthority.pem(certificate);
        write("ca.pem", first + second);
        restart();
        final String digest = clientPort().admissionDigest();

        write("ca.pem", "# a comment\n" + second + first + second);
        write("ca.crl", list(2) + list(1, 2));
        restart();
        assertEquals(digest, clientPort().admissionDigest());

        revoke(1, 3);
        restart();
        assertNotEquals(digest, clientPort().admissionDigest());
    }

    @Test
    void aRotationLosesNoRevocationAndNeedsARestartAfterTheDrop() throws Exception {
        restart();
        String old = CertificateAuthority.pem(authority.certificate());
        authority = CertificateAuthority.create(new X500Principal("CN=next"), TOMORROW);
        write("ca.pem", old + CertificateAuthority.pem(authority.certificate()));
        revoke(1, 2);
        Polling.await("both are trusted", () -> clientPort().authorities().digests().size() == 2);
        assertFalse(clientPort().authorities().droppedSinceStart());

        write("ca.pem", CertificateAuthority.pem(authority.certificate()));
        Polling.await("the drop is seen", () -> clientPort().authorities().droppedSinceStart());
        restart();
        assertFalse(clientPort().authorities().droppedSinceStart());
        assertEquals(List.of(), events);
    }

    @Test
    void noticesAnOlderListWithoutACallerAndThenItsRepair() throws Exception {
        restart();
        revoke(2, 3);
        Polling.await("the loss is recorded", () -> !events.isEmpty());
        assertEquals(List.of("1"), lostSerials());

        revoke(1, 2, 3);
        Polling.await("the repair is recorded", () -> events.size() == 2);
        assertEquals(List.of(EventKind.REVOCATIONS_LOST, EventKind.REVOCATIONS_BACK), events);
        assertEquals(List.of(), lostSerials());
    }

    @Test
    void aLossOutlivesRestartsUntilItIsAccepted() throws Exception {
        restart();
        stop();
        revoke(2, 3);
        restart();
        restart();
        assertEquals(List.of("1"), lostSerials());

        assertEquals(1, call(TrustReport.ACCEPT_CALL).lostRevocations().size());
        assertEquals(EventKind.REVOCATION_LOSS_ACCEPTED, events.getLast());
        assertEquals(List.of(), lostSerials());
        restart();
        assertEquals(List.of(), lostSerials());
    }

    @Test
    void noticesADroppedFlagAndDroppedTls() throws Exception {
        restart();
        restart("https", "");
        assertEquals(List.of("1", "2"), lostSerials());
        restart("http", "");
        assertEquals(List.of("1", "2"), lostSerials());
    }

    @Test
    void usesTheIntactLinesOfADamagedFile() throws Exception {
        write("member/revocations", "client 7\n\0\0\nclient zz\nclient 9");
        restart();
        assertEquals(List.of("7"), lostSerials());
    }

    @Test
    void warnsFromMemoryIfTheFileIsUnusable() throws Exception {
        Files.createDirectories(directory.resolve("member/revocations/in-the-way"));
        restart();
        revoke(1);
        Polling.await("the loss is recorded", () -> !events.isEmpty());

        assertThrows(KvException.class, () -> call(TrustReport.ACCEPT_CALL));
        assertEquals(List.of("2"), lostSerials());
    }

    @Test
    void writesNoFileWithoutRevocations() throws Exception {
        revoke();
        restart();
        assertFalse(Files.exists(directory.resolve("member/revocations")));
    }
}
