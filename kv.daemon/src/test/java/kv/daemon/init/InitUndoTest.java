package kv.daemon.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import kv.testing.FreePorts;
import kv.transport.tls.file.Certificates;
import kv.transport.tls.file.TlsFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Dry runs and undos in a folder whose members do not run. [WayBackTest] has running members.
class InitUndoTest {

    private static final String UNDO = "undo --ignore-unreachable";

    @TempDir
    private Path root;
    private InitRunner init;

    @BeforeEach
    void writeCluster() throws IOException {
        init = new InitRunner(root, Instant.now());
        init.run(0, "m1=127.0.0.1 m2=localhost --client-port="
                + URI.create(FreePorts.freeUrl()).getPort());
        init.run(0, "user app");
    }

    private void assertPrints(int exitCode, String line, String text) {
        String printed = init.run(exitCode, line);
        assertTrue(printed.contains(text), printed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"user other", "revoke app", "revoke root", "renew", "set pre-vote=true",
        "remove m2", "member m2=localhost --replaces m2", "authority trust", "recover m1"})
    void aDryRunChangesNothingAndAnUndoBringsAllFilesBack(String command) throws IOException {
        Map<String, String> before = init.files();
        String preview = init.run(0, command + " --dry-run");
        assertEquals(before, init.files());
        assertTrue(preview.contains(init.run(0, command)), preview);

        Map<String, String> changed = init.files();
        init.run(0, UNDO + " --dry-run");
        assertEquals(changed, init.files());
        init.run(0, UNDO);
        assertPrints(0, "set", "No file has changed");
        Map<String, String> after = init.files();
        for (Map<String, String> files : List.of(before, after)) {
            files.keySet().removeIf(path -> path.matches("authorities/.*|cluster.json"));
        }
        assertEquals(before, after);
        assertPrints(1, UNDO, "no change to undo");
    }

    @Test
    void aDryRunOfANewClusterCreatesNoFolder() {
        new InitRunner(root.resolve("new"), init.now()).run(0, "m1=127.0.0.1 --dry-run");
        assertFalse(Files.exists(root.resolve("new")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        revoke app                                       | app are no longer revoked
        authority trust, authority issue, authority drop | old CAs are trusted again
        remove m2, member m1=localhost                   | no answer from m1
        remove m2, member m3=localhost                   | no answer from m1
        """)
    void aDangerousUndoNeedsAnswersOrConsent(String commands, String notice) {
        Stream.of(commands.split(", ")).forEach(command -> init.run(0, command));
        assertPrints(1, "undo", "do not answer");
        assertPrints(0, UNDO, notice);
    }

    @Test
    void aKeyOfAnUndoneCommandCanStillBeRevoked() throws IOException {
        init.run(0, "user other");
        BigInteger serial =
                AuthorityFolder.read(root.resolve("users/other/user.pem")).getSerialNumber();
        assertPrints(0, "undo", "made for other stay valid");
        init.run(0, "revoke other");
        assertEquals(Set.of(serial),
                Certificates.revoked(new TlsFile("the list", root.resolve("members/m1/ca.crl"))));
    }

    @Test
    void aLaterRotationDoesNotUseTheKeysOfAnUndoneRotation() throws IOException {
        init.run(0, "authority trust");
        String key = init.files().get("authorities/ca-2.key");
        init.run(0, "undo");
        init.run(0, "authority trust");
        assertNotEquals(key, init.files().get("authorities/ca-2.key"));
        assertTrue(init.files().containsValue(key));
    }

    @Test
    void aRepeatedCommandKeepsItsWayBackAndALaterCommandEndsIt() {
        String steps = init.run(0, "recover m1");
        init = new InitRunner(root, init.now().plusSeconds(600));
        assertPrints(0, "recover m1", steps.substring(steps.indexOf("To go back")));
        assertPrints(0, UNDO + " recover --dry-run", "m2 are no longer revoked");
        init.run(0, "renew");
        assertPrints(1, UNDO + " recover", "which is kvd init renew");
    }

    @Test
    void anInterruptedUndoIsFinishedByItsRepetition() throws IOException {
        String certificate = init.files().get("admin/user.pem");
        init.run(0, "renew");
        assertEquals(1, init.interruptAt("admin/user.pem", "undo").exitCode());
        assertPrints(1, "undo --dry-run", "first repeat");
        init.run(0, "undo");
        assertEquals(certificate, init.files().get("admin/user.pem"));
    }

    @Test
    void aTruncatedRecordUndoesNothingAndBlocksNothing() throws IOException {
        Path file = root.resolve("authorities/last-change");
        String whole = Files.readString(file).strip();
        for (int end : new SplittableRandom(1).ints(20, 0, whole.length()).toArray()) {
            Files.writeString(file, whole.substring(0, end));
            assertPrints(1, "undo", "no change to undo");
        }
        init.run(0, "revoke app");
    }
}
