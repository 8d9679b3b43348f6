package kv.daemon.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.security.auth.x500.X500Principal;
import kv.transport.tls.file.CertificateAuthority;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InitCommandTest {

    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

    @TempDir
    private Path root;

    private String init(int exitCode, String line) {
        return new InitRunner(root, Instant.now()).run(exitCode, line);
    }

    private Map<String, String> files() throws IOException {
        return new InitRunner(root, Instant.now()).files();
    }

    private X509Certificate certificate(String file) throws IOException {
        return AuthorityFolder.read(root.resolve(file));
    }

    private boolean hasBoringSsl(String member) throws IOException {
        return files().get("members/" + member + "/kvd.yml")
                .contains("tls-provider: \"boringssl\"");
    }

    @Test
    void choosesBoringSslOnlyForANewCluster() throws IOException {
        assertTrue(init(0, "m1=10.0.0.1").contains("set tls-provider=auto"));
        init(0, "member m2=10.0.0.2");
        assertTrue(hasBoringSsl("m1") && hasBoringSsl("m2"));

        init(0, "set tls-provider="); // like a folder of an earlier release
        init(0, "member m3=10.0.0.3");
        init(0, "authority trust");
        assertFalse(hasBoringSsl("m1") || hasBoringSsl("m3"));
    }

    @Test
    void choosesBoringSslWithTheAuthoritiesOfAnInterruptedRun() throws IOException {
        new InitRunner(root, Instant.now()).interruptAt("cluster.json", "m1=10.0.0.1");
        assertTrue(Files.exists(root.resolve("authorities/ca.key")));
        init(0, "m1=10.0.0.1");
        assertTrue(hasBoringSsl("m1"));
    }

    @ParameterizedTest
    @CsvSource({"ca", "peer-ca"})
    void keepsTheDefaultProviderWithASuppliedAuthority(String name)
            throws IOException, GeneralSecurityException {
        var supplied = CertificateAuthority.create(
                new X500Principal("CN=company"), Instant.now().plusSeconds(86_400));
        Path folder = Files.createDirectory(root.resolve("authorities"));
        Files.writeString(folder.resolve(name + ".pem"),
                CertificateAuthority.pem(supplied.certificate()));
        Files.writeString(folder.resolve(name + ".key"), CertificateAuthority.pem(supplied.key()));

        assertFalse(init(0, "m1=10.0.0.1").contains("BoringSSL"));
        assertFalse(hasBoringSsl("m1"));
    }

    @Test
    void advisesAUserWhoCanLogInToTheConsole() {
        init(0, "m1=10.0.0.1");
        String advice = init(0, "user app");
        assertTrue(advice.contains("kvsh user add app\n") && advice.contains("console"), advice);
    }

    @Test
    void onlyAuthoritiesSignAndOnlyOwnersReadKeys() throws IOException, GeneralSecurityException {
        init(0, "m1=10.0.0.1,lb.example.org m2=[fd00::2] m3=node3");
        init(0, "user app");
        init(0, "member m4=10.0.0.4");
        for (String file : files().keySet()) {
            if (file.endsWith(".key")) {
                assertEquals("rw-------", PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(root.resolve(file))), file);
                assertEquals(file.matches("authorities/[^/]*"), file.matches(".*[/-]ca.key"), file);
            } else if (file.endsWith(".pem")) {
                boolean authority = file.endsWith("ca.pem");
                assertEquals(authority ? 0 : -1, certificate(file).getBasicConstraints(), file);
                assertEquals(authority, certificate(file).getKeyUsage()[5], file);
                certificate(file).verify(certificate(file.contains("peer")
                        ? "authorities/peer-ca.pem" : "authorities/ca.pem").getPublicKey());
            }
        }
        assertEquals(List.of(CLIENT_AUTH), certificate("users/app/user.pem").getExtendedKeyUsage());
        X509Certificate server = certificate("members/m1/server.pem");
        assertEquals(List.of(SERVER_AUTH, CLIENT_AUTH), server.getExtendedKeyUsage());
        assertEquals("OU=m1,O=kvd", server.getSubjectX500Principal().getName());
        assertEquals("[[7, 10.0.0.1], [2, lb.example.org]]",
                server.getSubjectAlternativeNames().toString());
        assertTrue(files().get("users/app/run").contains(
                "https://[fd00::2]:2379,https://node3:2379,https://10.0.0.4:2379"));
    }

    @Test
    void aRenewalChangesOnlyCertificatesAndNeverOutlastsTheAuthority() throws IOException {
        init(0, "m1=10.0.0.1 --days=2");
        init(0, "member m2=10.0.0.2");
        assertTrue(init(0, "list").matches("(?s).*in 1 days +\\S*m1/peer.pem.*"));
        Map<String, String> before = files();

        init(0, "renew --days=3650");

        Map<String, String> after = files();
        assertEquals(before.keySet(), after.keySet());
        before.keySet().removeIf(file -> file.matches(".*(cluster.json|last-change)"));
        before.forEach((file, text) -> assertEquals(file.matches(".*(server|peer|user)\\.pem"),
                !text.equals(after.get(file)), file));
        assertEquals(certificate("authorities/ca.pem").getNotAfter(),
                certificate("admin/user.pem").getNotAfter());
        init(0, "renew m2");
        assertNotEquals(after.get("members/m2/peer.pem"), files().get("members/m2/peer.pem"));
        assertEquals(after.get("members/m2/join.pem"), files().get("members/m2/join.pem"));
        assertEquals(after.get("admin/user.pem"), files().get("admin/user.pem"));
    }

    @Test
    void aMemberTakesTheHostOfARemovedOne() throws IOException {
        init(0, "m1=10.0.0.1 m2=10.0.0.2");
        init(0, "member m3=10.0.0.2 --replaces m2");

        assertFalse(init(0, "renew").contains("members/m2"));
        assertTrue(files().containsKey("members/m2/peer.key"));
        assertTrue(files().get("members/m3/kvd.yml").contains("join: \"https://10.0.0.1:2379\""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            m9=10.0.0.9             | is not empty
            member M1=10.0.0.2      | a name and a first host of its own
            member m2=10.0.0.1      | a name and a first host of its own
            member ../m2=10.0.0.2   | the member's name
            member default=10.0.0.2 | must not be "default"
            member m2=10.0.0.2:2379 | Ports have flags
            member m2=0.0.0.0       | no IP address or host name
            member m2=10.0.0.256    | no IP address or host name
            member m2=a,            | no IP address or host name
            user root               | exists
            user a,O=b              | the user's name
            renew m1 nobody         | no member or user nobody
            revoke nobody           | no certificate of nobody
            member m1=10.0.0.1      | add --replaces m1
            remove m1               | the only member
            remove root             | no member
            authority issue         | Next: kvd init authority trust
            authority drop          | Next: kvd init authority trust
            set name=x              | no setting that all members can share
            set max-learners=few    | invalid value
            set backup-ulr=x        | not defined
            set cert-file=x         | cert-file
            --data-dir=x user app   | only for a new cluster
            renew --days=90d        | without a unit, such as 30
            renew --days=0          | --days must
            lst                     | neither a command nor a member
            a=b --peer-port=2379    | ports must differ
            """)
    void aRefusalChangesNothing(String line, String reason) throws IOException {
        init(0, "m1=10.0.0.1");
        Map<String, String> before = files();

        String said = init(1, line);

        assertTrue(said.startsWith("Error: ") && said.contains(reason), said);
        assertEquals(before, files());
    }

    @Test
    void withoutTheAuthorityNothingIsAdded() throws IOException {
        assertTrue(init(1, "list").contains("has no cluster"));
        init(0, "m1=10.0.0.1");
        Files.delete(root.resolve("authorities/peer-ca.key"));

        assertTrue(init(1, "member m2=10.0.0.2").contains("peer-ca.key"));
        assertFalse(Files.exists(root.resolve("members/m2")));
    }

    /// Names and hosts become parts of paths, URLs and scripts.
    @Test
    void aMemberIsRefusedOrHasOnlyPlainCharacters() {
        var random = new Random(1);
        String noise = "=,:[]./%$'\" \n-_0a";
        int accepted = 0;
        for (int round = 0; round < 3_000; round++) {
            var text = new StringBuilder(round % 2 == 0 ? "m1=a.example,10.0.0.1" : "m=[fd00::1]");
            text.insert(random.nextInt(text.length()),
                    noise.charAt(random.nextInt(noise.length())));
            try {
                MemberEntry member = MemberEntry.parse(text.toString());
                assertTrue((member.name() + member.hosts()).matches("[\\w.-]+\\[[\\w.:, -]+]"));
                accepted++;
            } catch (InitRefusal refusal) {
                assertTrue(refusal.getMessage().contains("\""));
            }
        }
        assertTrue(accepted > 100);
    }
}
