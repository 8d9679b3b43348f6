package kv.daemon.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The commands that `kvd init restore` prints.
class InitRestoreTest {

    private static InitRunner init;

    @BeforeAll
    static void writeCluster(@TempDir Path root) {
        new InitRunner(root, Instant.now()).run(0, "m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3");
        init = new InitRunner(root, Instant.parse("2026-01-31T09:45:00.123Z"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        restore                                  | ""
        restore --to-time 2026-01-31T10:30+01:00 | " --to-time 2026-01-31T09:30:00Z"
        restore --to-revision 7                  | " --to-revision 7"
        restore --to-index 9 --history a;b       | " --history 'a;b' --to-index 9"
        """)
    void everyCommandNamesTheSameMoment(String line, String expected) {
        assertEquals(Collections.nCopies(3, "kvd backup restore --each-member" + expected),
                init.run(0, line).lines()
                .filter(printed -> printed.contains("--config-file") && !isDryRun(printed))
                .map(printed -> printed.replaceFirst(".* -- (.*) --config-file.*", "$1"))
                .map(remote -> remote.replace("'\\''", "'")).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --snapshot a.db --bump-revision 5 | .db --bump-revision 5 --mark-compacted
        --snapshot a.db --bump-revision 0 | .db --bump-revision 0
        --to-index 9 --bump-revision 0    | --to-index 9 --bump-revision 0
        """)
    void everyCommandRaisesTheRevisionEqually(String flags, String expected) {
        assertEquals(3, init.run(0, "restore " + flags).lines()
                .filter(line -> line.contains(expected + " --config-file") && !isDryRun(line))
                .count());
    }

    private static boolean isDryRun(String line) {
        return line.contains("--dry-run");
    }

    @Test
    void everyMemberGetsTheSnapshot() {
        assertEquals(3, init.run(0, "restore --snapshot $old.db --bump-revision 1").lines()
                .filter(line -> line.contains(" '$old.db' root@")).count());
    }

    @Test
    void theDefaultBumpIsLeftToTheMembers(@TempDir Path temp) throws IOException {
        Path file = temp.resolve("saved.db");
        try (var packed = new GZIPInputStream(Files.newInputStream(
                Path.of("../tests/golden/disk/snapshots/v3.4.23-one-key-1500-revisions.db.gz")))) {
            Files.copy(packed, file);
        }
        String printed = init.run(0, "restore --snapshot " + file);
        assertFalse(printed.contains("--bump-revision"), printed);
        assertTrue(printed.contains("Locks, elections and leases return"), printed);
        assertFalse(printed.contains("Warning"));
    }

    @Test
    void warnsOfAClusterWithoutABackup() {
        assertTrue(init.run(0, "restore").contains("Warning: the cluster has no backup-url"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --to-time 2026-01-31T09:46:00Z  | in the future
        --to-time 2026-01-31T09:30:00   | a zone
        --to-index 1 --to-revision 2    | only one of
        --snapshot a.db --to-revision 2 | only one moment
        --snapshot absent.db            | no such file
        --bump-revision=-1              | negative
        --snapshot a.db --history h     | only one moment
        """)
    void anUnclearMomentPrintsNoCommand(String flags, String error) {
        InitRunner.Result result = init.attempt("restore " + flags);

        assertNotEquals(0, result.exitCode());
        assertTrue(result.printed().contains(error), result.printed());
        assertFalse(result.printed().contains("--config-file"), result.printed());
    }
}
