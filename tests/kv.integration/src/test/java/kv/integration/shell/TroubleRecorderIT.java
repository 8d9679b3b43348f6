package kv.integration.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kv.harness.Await;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks the recorded results of [TroubleIT] against the etcd in `-Dkvd.etcd=PATH` and the etcdctl
/// beside it. With `-Dkvd.rewrite=true`, it writes the record; `-Dkvd.troubles=PATTERN` selects a
/// part. It needs an idle machine: a fault that lasts a minute lets leases expire.
@Tag("long")
@Tag("newer-etcd")
class TroubleRecorderIT {

    /// A command that still runs after this many seconds of a fault counts as not ending by itself.
    /// etcdctl gives up a silent connection after 16 seconds.
    private static final int OBSERVATION_SECONDS = 20;
    /// `make-mirror` prints its first line after 30 seconds.
    private static final int SECONDS_TO_PRINT = 35;
    private static final int PARALLEL_ROUNDS = 3;
    /// etcd has races, so a recorded result needs to occur in only one of this many rounds. For
    /// example, `downgrade cancel` succeeds if the server's deadline passes before the client's.
    private static final int MAX_ROUNDS = 3;

    @TempDir
    private Path folder;

    @Test
    void etcdctlDoesWhatIsRecorded() throws IOException {
        ServerProgram etcd = ServerProgram.givenEtcd().orElse(null);
        assumeTrue(etcd != null, "needs -Dkvd.etcd=PATH");
        String selected = System.getProperty("kvd.troubles", ".*");
        List<String> recorded = Files.readAllLines(ExpectedResults.ETCDCTL_FILE);
        List<CommandFault> troubles = List.of(CommandFault.values());
        List<String> lines = TroubleIT.runRounds(troubles, PARALLEL_ROUNDS, trouble -> {
            if (!trouble.name().matches(selected)) {
                return recorded.stream().filter(line -> line.startsWith(trouble + "\t")).toList();
            }
            List<String> seen = new ArrayList<>(observe(trouble, etcd));
            for (int round = 1; round < MAX_ROUNDS && !recorded.containsAll(seen); round++) {
                List<String> again = observe(trouble, etcd);
                again.stream().filter(recorded::contains)
                        .forEach(line -> seen.set(again.indexOf(line), line));
            }
            return seen;
        });
        if (Boolean.getBoolean("kvd.rewrite")) {
            Files.write(ExpectedResults.ETCDCTL_FILE, lines);
        }
        assertEquals(Files.readAllLines(ExpectedResults.ETCDCTL_FILE), lines);
    }

    private List<String> observe(CommandFault trouble, ServerProgram etcd) throws IOException {
        try (var round =
                new CommandFaultRound(trouble, etcd, Files.createTempDirectory(folder, ""))) {
            int seconds = trouble == CommandFault.CLOSED_OUTPUT
                    ? SECONDS_TO_PRINT : OBSERVATION_SECONDS;
            Map<CommandUse, String> results =
                    round.run(CommandUse.ETCDCTL_USES, runs -> await(runs, seconds));
            return CommandUse.ETCDCTL_USES.stream()
                    .map(use -> trouble + "\t" + use.name() + "\t" + results.get(use).strip())
                    .toList();
        }
    }

    private static void await(Map<CommandUse, CommandRun> runs, int seconds) {
        for (int i = 0; i < seconds && !runs.values().stream().allMatch(CommandRun::hasEnded);
                i++) {
            Await.pause(1_000);
        }
    }
}
