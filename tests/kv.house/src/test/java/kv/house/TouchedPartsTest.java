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

/// The selection of the long run's tests by changed paths.
class TouchedPartsTest {

    private static final String CONSENSUS = "kv.member/src/main/java/kv/member/consensus/";
    private static final String IMAGE_TESTS = "tests/kv.integration/src/test/java/kv/integration/";

    private static List<String> allParts;

    @BeforeAll
    static void listParts() throws IOException {
        HostFeature.BASH.ifMissing(Assumptions::abort);
        allParts = run(".ci/long", "--list").stream().map(line -> line.split(" ")[0]).toList();
    }

    @Test
    void anUnknownPathSelectsAllParts() throws IOException {
        assertEquals(allParts, touchedBy("CHANGELOG.md", "a new folder/file"));
    }

    @Test
    void theFirstMatchingRowCounts() throws IOException {
        assertEquals(List.of(), touchedBy());
        assertEquals(List.of(), touchedBy(".github/dependabot.yml"));
        assertEquals(List.of("site"), touchedBy("docs/internals/testing.md"));
    }

    @Test
    void thePartsOfSeveralPathsAddUp() throws IOException {
        assertEquals(List.of("install", "machine"),
                touchedBy("tests/machine/run.sh", "tests/install.sh", "jlink/src/debian/control"));
    }

    @Test
    void theCoreSelectsAboutAnHourWithItsOwnMutants() throws IOException {
        List<String> selected = touchedBy(CONSENSUS + "RaftLoop.java");
        assertTrue(selected.containsAll(List.of("simulation:short", "faults:short", "etcd-3.5",
                "promises", "mutation:consensus/RaftLoop")), selected.toString());
        int minutes = minutesOf(CONSENSUS + "RaftLoop.java");
        assertTrue(minutes >= 30 && minutes <= 70, minutes + " minutes");
    }

    @Test
    void aClassThatNoAreaMutatesSelectsNoMutants() throws IOException {
        List<String> selected = touchedBy(CONSENSUS + "apply/ApplyLoop.java",
                CONSENSUS + "Deleted.java", "kv.raft/src/main/java/module-info.java");
        assertFalse(selected.toString().contains("mutation"), selected.toString());
    }

    @Test
    void aTestSelectsItselfInThePartsOfItsTags() throws IOException {
        assertEquals(List.of("tests:command/ProposerTest"),
                touchedBy(CONSENSUS.replace("main", "test") + "command/ProposerTest.java"));
        assertEquals(List.of("sick:sick/SickPartsIT"),
                touchedBy(IMAGE_TESTS + "sick/SickPartsIT.java"));
        assertEquals(List.of("tests:drill/JoinDrillIT", "etcd-3.7:drill/JoinDrillIT"),
                touchedBy(IMAGE_TESTS + "drill/JoinDrillIT.java"));
    }

    @Test
    void aPageSelectsTheTestsThatReadIt() throws IOException {
        assertEquals(List.of("clients:cluster/ApplicationsPageIT", "site"),
                touchedBy("docs/applications.md"));
        assertEquals(List.of("tests:install/GuidePagesIT", "site"),
                touchedBy("docs/concepts.md"));
    }

    @Test
    void aSelectionIsLeftOutIfALargerOneContainsIt() throws IOException {
        List<String> selected = touchedBy("kv.raft/src/main/java/kv/raft/core/Leader.java",
                "tests/kv.mutation/areas/raft-survivors.txt", IMAGE_TESTS + "KillIT.java",
                IMAGE_TESTS + "SnapshotIT.java");
        assertEquals(List.of("mutation:raft", "faults:short", "etcd-3.7"), selected.stream()
                .filter(name -> name.matches("(mutation|faults|etcd-3.7).*")).toList());
    }

    /// A misspelled part or group would never be selected, and a misspelled test ends the long run.
    @Test
    void theTableNamesOnlyPartsAndTestsThatExist() {
        List<String> rows = Repository.lines(Repository.root().resolve(".ci/parts-by-path.txt"));
        String testFiles = Repository.files(Repository.root(),
                file -> file.toString().matches(".*(Test|IT)\\.java")).toString();
        Findings findings = new Findings("not a part, a test or a group of .ci/long");
        for (String row : rows) {
            List<String> words = List.of(row.replaceFirst("#.*", "").split(" +"));
            for (String word : words.subList(1, words.size())) {
                boolean isGroup = word.startsWith("+")
                        && rows.stream().anyMatch(other -> other.startsWith(word + " "));
                findings.addIf(!isGroup && !word.startsWith("<") && !exists(word, testFiles), word);
            }
        }
        findings.assertNone();
    }

    private static boolean exists(String selection, String testFiles) {
        String[] names = selection.split(":");
        return allParts.contains(names[0]) && (names.length == 1 || names[1].equals("short")
                || names[0].equals("mutation") || testFiles.contains("/" + names[1] + "/")
                || testFiles.contains("/" + names[1] + ".java"));
    }

    private static List<String> touchedBy(String... paths) throws IOException {
        List<String> lines = run(".ci/touched", "-", paths);
        return lines.subList(0, lines.size() - 1).stream().map(line -> line.split(" ")[0]).toList();
    }

    private static int minutesOf(String path) throws IOException {
        return Integer.parseInt(run(".ci/touched", "-", path).getLast().replaceAll("\\D", ""));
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
