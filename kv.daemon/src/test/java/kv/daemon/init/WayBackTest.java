package kv.daemon.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Gives up at each printed step of each procedure in turn, and lets each step fail. The printed
/// way back must end with the old cluster, its data, its files and its authentication.
@Tag("long")
@Timeout(900)
class WayBackTest extends ProcedureFixture {

    private static final Pattern LIMIT = Pattern.compile("Step (\\d+) cannot be undone");

    /// @param history the commands before the procedure
    /// @param lateUndo the error of an undo after all steps; null if such an undo is not tried
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        save      | restore                           |
        back up   | restore the backup                |
        found     | recover m2                        | already refuses the keys
        back up, member r=127.0.0.4 --replica | recover r | already refuses the keys
        found     | renew                             |
        found     | user app                          |
        user app  | revoke app                        | already refuses the keys
        found     | revoke root                       | already refuses the keys
        found     | revoke m3                         | already refuses the keys
        found     | set max-txn-ops=200               |
        found     | member m4=127.0.0.4               | m4 has already run
        found     | member r=127.0.0.4 --replica      | r has already run
        found     | member m3=127.0.0.5               | m3 has already run
        found     | member m3=127.0.0.3 --replaces m3 | already refuses the keys
        found     | remove m3                         | already refuses the keys
        found     | authority trust                   |
        authority trust | authority issue             |
        authority trust, authority issue | authority drop | already refuses the keys
        """)
    void theWayBackEndsWithTheOldCluster(String history, String command, String lateUndo)
            throws IOException {
        try (LocalMachines machines = newMachines()) {
            prepareWithKey(machines, history);
            final Set<String> data = AdminCalls.readAtAll(init.root());
            final Map<String, String> files = generatedFiles();
            String printed = begin(machines, command);
            Matcher limit = LIMIT.matcher(printed);
            boolean hasLimit = limit.find();
            // Two attempts for each step, and without a limit one more after the last step.
            int attempts = hasLimit ? 2 * Integer.parseInt(limit.group(1))
                    : 2 * LocalMachines.steps(printed).size() + 1;
            for (int attempt = 0; attempt < attempts; attempt++) {
                System.out.println(command + ": attempt " + attempt);
                followUpTo(machines, printed, attempt / 2);
                if (attempt % 2 == 1) {
                    List<String> step = LocalMachines.steps(printed).get(attempt / 2);
                    failAtLast(machines, attempt == attempts - 1 ? step.subList(0, 1) : step);
                }
                goBack(machines, printed);
                assertEquals(data, AdminCalls.readAtAll(init.root()));
                assertEquals(files, generatedFiles());
                printed = begin(machines, command);
            }
            machines.follow(printed);
            awaitCheck(0, "matches");
            if (lateUndo != null) {
                assertRefusedUndo(lateUndo);
            }
        }
    }

    @Test
    void aRemovalCannotBeUndoneEvenBeforeItsRevocationsArrive() throws IOException {
        try (LocalMachines machines = newMachines()) {
            followUpTo(machines, prepare(machines, "remove m3"), 1);
            assertRefusedUndo("does not list m3");
        }
    }

    @Test
    void aRevocationCannotBeUndoneOnceItHasReachedOneMember() throws IOException {
        try (LocalMachines machines = newMachines()) {
            String printed = prepare(machines, "user app, revoke app");
            assertTrue(machines.run(LocalMachines.steps(printed).getFirst().getLast()));
            assertRefusedUndo("m3 already refuses");
        }
    }

    @Test
    void aMemberThatNeverJoinedDoesNotBlockAnUndo() throws IOException {
        try (LocalMachines machines = newMachines()) {
            prepare(machines, "member m4=127.0.0.4");
            for (String command : List.of("recover m1", "revoke root")) {
                init.run(0, command);
                init.run(0, "undo --ignore-unreachable");
            }
        }
    }

    @Test
    void aFinishedRecoveryIsNeitherRepeatedNorCalledOff() throws IOException {
        try (LocalMachines machines = newMachines()) {
            machines.follow(prepare(machines, "recover m2"));
            String printed = begin(machines, "recover m2");
            runUntilFailure(machines, printed);
            assertEquals(Set.of("127.0.0.2"), machines.runningHosts());
            assertTrue(machines.run("MACHINE=127.0.0.2 systemctl disable"));
            assertFalse(machines.run(wayBack(printed).getFirst()));
        }
    }

    @Test
    void theSameStepsCanBeCalledOffTwice() throws IOException {
        try (LocalMachines machines = newMachines()) {
            String printed = prepare(machines, "save, restore");
            for (int attempt = 0; attempt < 2; attempt++) {
                followUpTo(machines, printed, 6);
                goBack(machines, printed);
            }
            assertTrue(machines.run("set -- data/m1.abandoned*/member && [ $# = 2 ]"));
        }
    }

    @Test
    void aWrongSourceOrSettingFailsBeforeAMemberStops() throws IOException {
        try (LocalMachines machines = newMachines()) {
            prepareWithKey(machines, "back up");
            assertFailsEarly(machines, "restore --to-time=2020-01-01T00:00:00Z", "--dry-run");
            assertFailsEarly(machines, "set backup-key-file=/absent", "check-config");
            assertTrue(machines.run("echo contradicted 2 >data/m2/member/verdict"));
            assertFailsEarly(machines, "recover m2", "--dry-run");
        }
    }

    private void assertFailsEarly(LocalMachines machines, String command, String failed)
            throws IOException {
        String printed = init.run(0, command);
        String failure = runUntilFailure(machines, printed);
        assertTrue(failure.contains(failed), failure);
        assertEquals(3, machines.runningHosts().size());
        goBack(machines, printed);
    }

    @Test
    void aNewFolderDoesNotOverwriteTheFilesOfAClusterWithData() throws IOException {
        try (LocalMachines machines = newMachines()) {
            String founding = prepare(machines, "found");
            machines.follow(founding);
            assertTrue(runUntilFailure(machines, founding).contains("! ls"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "rm -r data/m1.old* data/m2.old*"})
    void theCheckFoundsNoEmptyClusterBesideOldData(String lostDisks) throws IOException {
        try (LocalMachines machines = newMachines()) {
            followUpTo(machines, prepare(machines, "save, restore"), 5);
            assertTrue(machines.run(lostDisks));
            runUntilFailure(machines, init.run(1, CHECK));
            assertEquals(Set.of(), machines.runningHosts());
        }
    }

    @Test
    void theCheckStartsNoFounderThatWasLeftOutOfARestore() throws IOException {
        try (LocalMachines machines = newMachines()) {
            machines.follow(prepare(machines, "save, restore")
                    .replaceAll("     .*root@127.0.0.3 .*(snapshot restore|restart).*\\n", "")
                    .replaceAll("     .*user passwd.*\\n", ""));
            awaitCheck(1, "1. m3 does not answer");
            runUntilFailure(machines, init.run(1, CHECK));
            assertFalse(Files.exists(folder.resolve("data/m3")));
        }
    }

    @Test
    void theCheckOffersTheUndoInsteadOfRemovingAHealthyMajority() throws IOException {
        try (LocalMachines machines = newMachines()) {
            prepare(machines, "recover m2");
            for (String command : List.of("true", "MACHINE=127.0.0.2 systemctl disable")) {
                assertTrue(machines.run(command));
                awaitCheck(1, "needs no recovery");
                String printed = init.run(1, CHECK);
                assertEquals(List.of(), LocalMachines.steps(printed));
                assertTrue(printed.contains("kvd init undo recover"), printed);
            }
        }
    }

    @Test
    void theCheckRemovesNeitherOfTwoVotersAfterARecoveryWasOnlyTyped() throws IOException {
        try (LocalMachines machines = newMachines()) {
            prepare(machines, "remove m3, recover m2");
            awaitCheck(1, "needs no recovery");
        }
    }

    @Test
    void theWayBackOfAFinishedRestoreStopsAtOnce() throws IOException {
        try (LocalMachines machines = newMachines()) {
            String printed = prepare(machines, "save, restore");
            machines.follow(printed);
            assertFalse(machines.run(printed.substring(printed.indexOf("To go back")).lines()
                    .filter(line -> line.startsWith("    ")).findFirst().orElseThrow()));
            awaitCheck(0, "matches");
        }
    }

    @Test
    void aFailoverKeepsTheWritesThatOnlyTheBackupHas() throws IOException {
        try (LocalMachines machines = newMachines()) {
            prepareWithKey(machines, "back up, member r=127.0.0.4 --replica");
            assertTrue(machines.run("MACHINE=127.0.0.4 systemctl disable && kvsh put key late"));
            awaitBackup(4);
            machines.follow(init.run(0, "recover r"));
            awaitCheck(0, "matches");
            assertTrue(AdminCalls.readAtAll(init.root()).iterator().next().endsWith(" late"));
        }
    }

    private void prepareWithKey(LocalMachines machines, String history) throws IOException {
        machines.follow(prepare(machines, history));
        awaitCheck(0, "matches");
        assertTrue(machines.run("kvsh put key first"));
        if (history.contains("back up")) {
            awaitBackup(2);
            assertTrue(machines.run("kvsh put key second"));
        }
    }

    private Map<String, String> generatedFiles() throws IOException {
        Map<String, String> files = init.files();
        files.keySet().removeIf(path -> path.matches("authorities/.*|cluster.json"));
        return files;
    }

    private static void followUpTo(LocalMachines machines, String printed, int stepCount)
            throws IOException {
        for (List<String> step : LocalMachines.steps(printed).subList(0, stepCount)) {
            runAll(machines, step);
        }
    }

    private static void failAtLast(LocalMachines machines, List<String> commands)
            throws IOException {
        runAll(machines, commands.subList(0, commands.size() - 1));
        machines.runWithFailure(commands.getLast());
    }

    private static void runAll(LocalMachines machines, List<String> commands) throws IOException {
        for (String command : commands) {
            assertTrue(machines.run(command), command);
        }
    }

    /// @return the command that has failed
    private static String runUntilFailure(LocalMachines machines, String printed)
            throws IOException {
        for (List<String> step : LocalMachines.steps(printed)) {
            for (String command : step) {
                if (!machines.run(command)) {
                    return command;
                }
            }
        }
        throw new AssertionError("no command fails:\n" + printed);
    }

    private static List<String> wayBack(String printed) {
        return printed.substring(printed.indexOf("To go back")).lines()
                .filter(line -> line.startsWith("    ") && !line.contains("init check")).toList();
    }

    /// The passing check also proves that authentication is on.
    private void goBack(LocalMachines machines, String printed) throws IOException {
        runAll(machines, wayBack(printed));
        if (printed.matches("(?s).*\\.pem root@.*")) {
            // Or the check could pass only because the members have not loaded the new files yet.
            LockSupport.parkNanos(Undo.RELOAD_TIME.toNanos());
        }
        for (int round = 0; round < 3; round++) {
            InitRunner.Result check = init.attempt("check --wait-seconds=4");
            if (check.exitCode() == 0) {
                return;
            }
            for (List<String> step : LocalMachines.steps(check.printed())) {
                if (!step.getFirst().matches(".*(kvsh status|'! ls).*")) {
                    runAll(machines, step);
                }
            }
        }
        awaitCheck(0, "matches");
    }

    private void assertRefusedUndo(String reason) throws IOException {
        Map<String, String> before = init.files();
        String printed = init.run(1, "undo --ignore-unreachable");
        assertTrue(printed.contains(reason), printed);
        assertEquals(before, init.files());
    }
}
