package kv.daemon.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import kv.server.flags.Flags;
import kv.transport.tls.file.Certificates;
import kv.transport.tls.file.TlsFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The commands that change an existing cluster, and its files.
class InitChangesTest {

    private static final String CONFIG = "members/m1/kvd.yml";

    @TempDir
    private Path root;
    private InitRunner init;

    @BeforeEach
    void createRunner() {
        init = new InitRunner(root, Instant.now());
    }

    private String text(String file) throws IOException {
        return Files.readString(root.resolve(file));
    }

    private static void assertHas(String text, String... partsInOrder) {
        assertTrue(Pattern.compile(Stream.of(partsInOrder).map(Pattern::quote)
                .collect(Collectors.joining(".*")), Pattern.DOTALL).matcher(text).find(), text);
    }

    private void assertServerAccepts(String file) {
        var run = (Flags.Request.Run)
                Flags.read(List.of("--config-file=" + root.resolve(file)), Map.of());
        assertEquals(List.of(), run.notices().stream()
                .filter(notice -> notice.level() == System.Logger.Level.WARNING).toList());
    }

    @Test
    void theFolderHasNoUnitsThatTheReleaseBeforeRefuses() throws IOException {
        init.run(0, "m1=10.0.0.1");
        init.run(0, "set quota-backend-bytes=8GiB verify-files-interval=2d");
        assertHas(text("cluster.json"), "\"8589934592\"");
        assertHas(text("cluster.json"), "\"48h0m0s\"");
    }

    @Test
    void aLaterMemberGetsTheSharedSettings() throws IOException {
        init.run(0, "m1=10.0.0.1 --backup-url=s3://bucket/a");
        assertHas(init.run(0, "set auto-compaction-retention=1 max-learners=0x2 pre-vote=t"
                + " grpc-keepalive-timeout=9s backup-retention=48h log-outputs=stderr,a\"\n#\""),
                "kvd.yml", "restart these members, one at a time: m1");
        init.run(0, "member m2=10.0.0.2");
        assertHas(text("members/m2/kvd.yml"), "auto-compaction-mode: \"space\"",
                "backup-url: \"s3://bucket/a\"", "max-learners: 2", "timeout: 9000000000");
        assertServerAccepts("members/m2/kvd.yml");
        init.run(0, "set backup-url=");
        assertFalse(text(CONFIG).contains("backup-url"));
    }

    @Test
    void aPlainPathIsNoBackupUrl() {
        assertHas(init.run(1, "m1=10.0.0.1 --backup-url=/mnt/backup"), "file:///mnt/backup");
        init.run(0, "m1=10.0.0.1");
        assertHas(init.run(1, "set backup-url=/mnt/backup"), "file:///mnt/backup");
    }

    @Test
    void onlyAnUnusualPathNeedsAFlagThatTheRsyncOfMacOsLacks() {
        assertHas(init.run(0, "m1=10.0.0.1 --dry-run"), "'install -d -o kvd -m 700 /etc/kvd/m1'",
                "rsync -acL --rsync-path='runuser -u kvd -- rsync' " + root);
        assertHas(init.run(0, "m1=10.0.0.1 --config-dir=/a;b"), "rsync' -s ", ":/a;b/'");
    }

    @Test
    void aSoleFounderJoinsWithoutACertificateOfRoot() throws IOException {
        init.run(0, "m1=10.0.0.1");
        String founding = text(CONFIG);
        assertHas(init.run(0, "member m2=10.0.0.2"), "never run", "founding.yml", "init check");
        assertEquals(founding, text("members/m1/founding.yml"));
        assertHas(text(CONFIG), "\njoin: ");
        assertFalse(text(CONFIG).contains("initial-cluster") || text(CONFIG).contains("join.pem"));
        assertServerAccepts(CONFIG);
    }

    @Test
    void aMemberKeepsItsKeyAtAnotherAddress() throws IOException {
        init.run(0, "m1=10.0.0.1 m2=10.0.0.2");
        String key = text("members/m2/peer.key");
        String steps = init.run(0, "member m2=10.0.0.2,lb.example.org");
        assertTrue(steps.contains("server.pem") && !steps.contains("restart"), steps);
        assertHas(init.run(0, "member m2=10.0.0.7"), "10.0.0.2:2379 member update m2",
                "root@10.0.0.2", "disable", "tar", "root@10.0.0.7", "restart");
        assertEquals(key, text("members/m2/peer.key"));
        assertHas(text(CONFIG), "m2=https://10.0.0.7:2380");
        assertHas(init.run(0, "restore"), "m1/kvd.yml", "m2=https://10.0.0.7:2380", "m2/kvd.yml");
        assertNotEquals(init.run(0, "restore"), init.run(0, "restore"));
    }

    @Test
    void aReplicaStaysAReplicaAndFoundsNothing() throws IOException {
        init.run(0, "m1=10.0.0.1");
        assertFalse(text("cluster.json").contains("replica"));
        for (String line : List.of("member r=10.0.1.1 --replica", "renew", "revoke r", "user app",
                "member r=10.0.1.2", "member r=10.0.1.2 --replaces r", "set pre-vote=true")) {
            init.run(0, line);
            assertHas(text("members/r/kvd.yml"), "\njoin: ", "replica: true", "max-learners: 2");
            assertServerAccepts("members/r/kvd.yml");
        }
        assertHas(text("admin/run"), "10.0.1.2");
        assertFalse(text("users/app/run").contains("10.0.1.2"));
        assertFalse(init.run(0, "restore").contains("r=https"));
        assertHas(init.run(1, "remove m1"), "only voter");
        assertHas(init.run(1, "member m1=10.0.0.9 --replica"), "is a voter");
    }

    @Test
    void aSurvivorBecomesTheOnlyVoterAndFoundsNothing() throws IOException {
        init.run(0, "m1=10.0.0.1 m2=10.0.0.2");
        init.run(0, "member r=10.0.1.1 --replica");
        assertHas(init.run(0, "recover r"), "Shut off", "kvd recover --from", "member m2=10.0.0.2");
        assertFalse(text("members/r/kvd.yml").matches("(?s).*(replica:|initial-cluster|10.0.0).*"));
        assertServerAccepts("members/r/kvd.yml");
        assertTrue(init.run(0, "list").matches("(?s).*revoked +\\S*m1/peer.pem.*"));
        assertHas(init.run(1, "recover m1"), "member m1=HOST");
        init.run(0, "member m1=10.0.0.1");
        assertHas(text(CONFIG), "join: \"https://10.0.1.1:2379\"");
    }

    @Test
    void aRepeatedRecoveryNamesTheDataThatWasSetAside() {
        init.run(0, "m1=10.0.0.1 m2=10.0.0.2");
        String from = init.run(0, "recover m1").replaceFirst("(?s).*(--from \\S+).*", "$1");
        assertHas(new InitRunner(root, init.now().plusSeconds(600)).run(0, "recover m1"), from);
    }

    @Test
    void aFinishedRotationAsksForNoFurtherRotation() {
        init.run(0, "m1=10.0.0.1");
        for (String step : List.of("trust", "issue", "drop")) {
            init.run(0, "authority " + step);
            assertEquals(step.equals("drop"), init.run(0, "authority").contains("new rotation"));
        }
    }

    @Test
    void newKeysAreInstalledBeforeTheLists() {
        init.run(0, "m1=10.0.0.1");
        assertHas(init.run(0, "revoke m1"), "1. Copy the new keys", "2. Copy", "ca.crl");
        assertHas(init.run(0, "revoke admin"), "ca.crl", "has a new key", "passwd");
        init.run(0, "user app");
        assertHas(init.run(0, "revoke app"), " ca.crl root@10.0.0.1:", "user delete app");
        assertTrue(init.run(0, "list").matches("(?s).*revoked +\\S*app/user.pem.*"));
        assertHas(init.run(1, "renew app"), "gets a new key");
    }

    @Test
    void addedLinesStayAndOtherEditsAreReported() throws IOException {
        init.run(0, "m1=10.0.0.1");
        Files.writeString(root.resolve(CONFIG), text(CONFIG) + "memory-limit: 1g\n");
        assertFalse(init.run(0, "set max-learners=2").contains("Warning"));
        assertHas(text(CONFIG), "max-learners: 2", "memory-limit: 1g");

        String edited = text(CONFIG);
        assertHas(init.run(0, "set memory-limit=2g"), "edited by hand", "kvd.yml.new");
        assertEquals(edited, text(CONFIG));
        assertHas(text(CONFIG + ".new"), "memory-limit: \"2g\"");
        assertHas(init.run(0, "user app"), "kvd.yml.new");

        Files.writeString(root.resolve("admin/user.key"), "a key of my own");
        assertHas(init.run(0, "revoke root"), "user.key.new");
        assertEquals("a key of my own", text("admin/user.key"));
    }

    @Test
    void missingFilesAreWrittenAgain() throws IOException {
        init.run(0, "m1=10.0.0.1");
        Map<String, String> before = init.files();
        Files.move(root.resolve("members/m1"), root.resolve("away"));
        init.run(0, "set");
        assertTrue(init.files().entrySet().containsAll(before.entrySet()));
    }

    @Test
    void anInterruptedCommandIsFinishedByItsRepetitionOrTheNextOne() throws IOException {
        assertEquals(1, init.interruptAt("authorities/peer-ca.key", "m1=10.0.0.1").exitCode());
        assertEquals(1, init.interruptAt("cluster.json", "m1=10.0.0.1").exitCode());
        init.run(0, "m1=10.0.0.1");
        assertEquals(1, init.interruptAt("admin/user.pem", "revoke root").exitCode());
        assertHas(init.run(1, "user app"), "interrupted", "Revoked", "user.key user.pem", "repeat");
        init.run(0, "user app");
    }

    @Test
    void newKeysWaitForTheFilesOfAnInterruptedTrust() throws IOException {
        init.run(0, "m1=10.0.0.1");
        String key = text("members/m1/peer.key");
        init.interruptAt("admin/ca.pem", "authority trust");
        assertHas(init.run(1, "authority issue"), "ca.pem", "first follow the steps");
        assertEquals(key, text("members/m1/peer.key"));
    }

    @Test
    void aConflictThatHasEndedIsNotReported() throws IOException {
        init.run(0, "m1=10.0.0.1");
        Files.writeString(root.resolve(CONFIG), text(CONFIG) + "memory-limit: 1g\n");
        init.run(0, "set memory-limit=2g");
        assertFalse(init.run(0, "set memory-limit=").contains("Warning"));
        init.run(0, "set memory-limit=2g");
        Files.delete(root.resolve(CONFIG));
        assertFalse(init.run(0, "set").contains("Warning"));
    }

    @Test
    void aLostDiskNeedsAQuorumAndAllFiles() {
        init.run(0, "m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3");
        assertFalse(init.run(0, "remove m3").contains("quorum"));
        assertHas(init.run(0, "member m2=10.0.0.2 --replaces m2"), "no quorum", "recovery.md",
                "mv -T", "members/m2 root@10.0.0.2:/etc/kvd/");
    }

    @Test
    void theListFollowsALinkAndSkipsFolders() throws IOException {
        var real = new InitRunner(root.resolve("real"), init.now());
        real.run(0, "m1=10.0.0.1");
        real.run(0, "user a.pem");
        Path link = Files.createSymbolicLink(root.resolve("link"), root.resolve("real"));
        assertHas(new InitRunner(link, init.now()).run(0, "list"), "a.pem/user.pem");
    }

    @Test
    void anExpiredOrLostAuthorityCanBeReplaced() throws IOException {
        init.run(0, "m1=10.0.0.1");
        assertHas(new InitRunner(root, init.now().plus(Duration.ofDays(3_600))).run(0, "renew"),
                "stop working when the CA expires");
        var late = new InitRunner(root, init.now().plus(Duration.ofDays(3_700)));
        assertHas(late.run(1, "renew"), "has expired", "kvd init authority");
        Files.delete(root.resolve("authorities/ca.key"));
        for (String step : List.of("trust", "issue", "drop")) {
            assertHas(late.run(0, "authority"), "kvd init check",
                    "Next: kvd init authority " + step + " --dir " + root + "\n");
            late.run(0, "authority " + step);
            assertHas(late.run(0, "authority " + step), "No file has changed");
        }
        late.run(0, "renew");
    }

    @Test
    void anAuthorityThatWasSwappedByHandIsRefused() throws IOException {
        init.run(0, "m1=10.0.0.1");
        for (String file : List.of("ca.pem", "ca.key")) {
            Files.writeString(
                    root.resolve("authorities/" + file), text("authorities/peer-" + file));
        }
        assertHas(init.run(1, "renew"), "has not signed", "kvd init authority");
    }

    private void unpackFirstRelease() throws IOException {
        try (var zip = new ZipFile("../tests/golden/released/init/a5dbaf4e.zip")) {
            for (ZipEntry entry : zip.stream().toList()) {
                Files.createDirectories(root.resolve(entry.getName()).getParent());
                Files.copy(zip.getInputStream(entry), root.resolve(entry.getName()));
            }
        }
    }

    @Test
    void theNameOfAMemberThatTheFirstReleaseReplacedGetsNewKeys() throws IOException {
        unpackFirstRelease();
        Files.writeString(root.resolve("cluster.json"), text("cluster.json").replace("m1", "m2"));
        String key = text("members/m1/peer.key");
        init.run(0, "member m1=another.example");
        assertNotEquals(key, text("members/m1/peer.key"));
        assertHas(AuthorityFolder.read(root.resolve("members/m1/server.pem")).toString(),
                "another.example");
    }

    @Test
    void aFolderThatWasMovedAsideStillBelongsToItsUser() throws IOException {
        unpackFirstRelease();
        Files.move(root.resolve("users/app"), root.resolve("users/app.old"));
        init.run(0, "user app");
        init.run(0, "revoke app");
        assertFalse(init.run(0, "renew").contains("app.old"));
        assertTrue(init.run(0, "list").matches("(?s).*revoked +\\S*app.old/user.pem.*"));
    }

    @Test
    void anEditedScriptOfTheFirstReleaseIsReported() throws IOException {
        unpackFirstRelease();
        Files.writeString(root.resolve("admin/run"), text("admin/run") + "# mine\n");
        assertHas(init.run(0, "renew"), "admin/run.new");
    }

    @Test
    void revocationsOutlastADescriptionThatIsOverwrittenOrDeleted() throws IOException {
        unpackFirstRelease();
        Path description = root.resolve("cluster.json");
        String earlier = text("cluster.json");
        init.run(0, "revoke app");
        Files.writeString(description, earlier); // as that release's `init member` does
        assertHas(init.run(1, "renew"), "0.6.0", "authorities/cluster.json");
        Files.delete(description);
        Files.copy(root.resolve("authorities/cluster.json"), description);
        assertFalse(init.run(0, "renew").contains("users/app"));

        Path second = Files.createDirectory(root.resolve("second"));
        Files.move(root.resolve("authorities"), second.resolve("authorities"));
        assertHas(new InitRunner(second, init.now()).run(1, "m1=10.0.0.1"), "not empty");
    }

    @Test
    void aDescriptionIsNeverReadInPart() throws IOException {
        init.run(0, "m1=10.0.0.1");
        String whole = text("cluster.json");
        for (String word : List.of("peer-port", "revoked-at", "certificates", "lists", "DROP")) {
            Files.writeString(root.resolve("cluster.json"), whole.replace(word, "x"));
            assertHas(init.run(1, "set"), "is damaged");
        }
    }

    @Test
    void aFolderOfTheFirstReleaseIsTakenIn() throws IOException {
        unpackFirstRelease();
        Map<String, String> before = init.files();
        assertHas(init.run(0, "restore"), "user passwd root");
        assertHas(init.run(1, "check"), "0.6.0", "kvd init set");
        assertFalse(init.run(0, "renew").contains("Warning"));
        assertEquals(before.get(CONFIG), text(CONFIG));
        assertHas(text("users/app/run"), "KVD_RUN");

        String said = init.run(0, "revoke root");
        assertHas(said, "did not record its certificates", "restart these members");
        assertFalse(said.contains("Warning") || text(CONFIG).contains("compaction"), said);
        assertTrue(init.files().containsValue(before.get("admin/user.key")));
        assertEquals(2, Certificates.revoked(
                new TlsFile("the list", root.resolve("members/m1/ca.crl"))).size());
        Stream.of("trust", "issue", "drop").forEach(step -> init.run(0, "authority " + step));
        assertFalse(init.run(0, "revoke app").contains("did not record"));
    }

    @Test
    void aDescriptionThatLacksALineIsRefusedOrUsable() throws IOException {
        init.run(0, "m1=10.0.0.1");
        List<String> lines = text("cluster.json").lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            List<String> damaged = new ArrayList<>(lines);
            String lost = damaged.remove(i);
            Files.write(root.resolve("cluster.json"), damaged);
            var result = init.attempt("set");
            assertTrue(result.exitCode() == 0 || result.printed().startsWith("Error: "), lost);
        }
    }
}
