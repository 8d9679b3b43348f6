package kv.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.Writer;
import java.util.List;
import kv.testing.HostFeature;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// The selection of the long run's parts by changed paths.
class TouchedPartsTest {

    private static List<String> allParts;

    @BeforeAll
    static void listParts() throws IOException {
        HostFeature.BASH.ifMissing(Assumptions::abort);
        allParts = run(".ci/long", "--list").stream().map(line -> line.split(" ")[0]).toList();
    }

    @Test
    void anUnknownPathOrAPomSelectsAllParts() throws IOException {
        assertEquals(allParts, touchedBy("CHANGELOG.md", "a new folder/file"));
        assertEquals(allParts, touchedBy("kv.admin/pom.xml"));
    }

    @Test
    void theFirstMatchingRowCounts() throws IOException {
        assertEquals(List.of(), touchedBy());
        assertEquals(List.of(), touchedBy(".github/dependabot.yml"));
        assertEquals(List.of("site"), touchedBy("docs/internals/testing.md"));
        assertTrue(touchedBy("docs/java.md").contains("java"));
    }

    @Test
    void thePartsOfSeveralPathsAddUp() throws IOException {
        assertEquals(List.of("install", "machine"),
                touchedBy("tests/machine/run.sh", "tests/install.sh", "jlink/src/debian/control"));
    }

    @Test
    void thePeerLinksSelectThePartsWithMembersButNotTheModel() throws IOException {
        List<String> parts = touchedBy("kv.transport/src/main/java/module-info.java");
        assertTrue(parts.containsAll(List.of("faults", "etcd-3.5")), parts.toString());
        assertFalse(parts.contains("model"));
    }

    /// A misspelled part would silently never be selected.
    @Test
    void theTableNamesOnlyPartsThatExist() {
        Findings findings = new Findings("not a part of .ci/long");
        for (String row : Repository.lines(Repository.root().resolve(".ci/parts-by-path.txt"))) {
            List<String> words = List.of(row.replaceFirst("#.*", "").split(" +"));
            for (String part : words.subList(1, words.size())) {
                findings.addIf(!allParts.contains(part) && !part.matches("all|members"), part);
            }
        }
        findings.assertNone();
    }

    private static List<String> touchedBy(String... paths) throws IOException {
        return run(".ci/touched", "-", paths);
    }

    private static List<String> run(String script, String argument, String... input)
            throws IOException {
        Process process = new ProcessBuilder("bash", script, argument)
                .directory(Repository.root().toFile()).redirectErrorStream(true).start();
        try (Writer writer = process.outputWriter()) {
            writer.write(String.join("\n", input));
        }
        List<String> lines = process.inputReader().lines().toList();
        assertEquals(0, process.onExit().join().exitValue(), lines.toString());
        return lines;
    }
}
