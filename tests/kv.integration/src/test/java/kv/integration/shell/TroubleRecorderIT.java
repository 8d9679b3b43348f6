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
import kv.harness.Program;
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
    private static final int SECONDS = 20;
    /// `make-mirror` prints its first line after 30 seconds.
    private static final int SECONDS_TO_PRINT = 35;
    private static final int AT_A_TIME = 3;
    /// etcd has races, so a recorded result needs to occur in only one of this many rounds. For
    /// example, `downgrade cancel` succeeds if the server's deadline passes before the client's.
    private static final int ROUNDS = 3;

    @TempDir
    private Path folder;

    @Test
    void etcdctlDoesWhatIsRecorded() throws IOException {
        Program etcd = Program.givenEtcd().orElse(null);
        assumeTrue(etcd != null, "needs -Dkvd.etcd=PATH");
        String selected = System.getProperty("kvd.troubles", ".*");
        List<String> recorded = Files.readAllLines(TroubleRecord.ETCDCTL);
        List<Trouble> troubles = List.of(Trouble.values());
        List<String> lines = TroubleIT.forEach(troubles, AT_A_TIME, trouble -> {
            if (!trouble.name().matches(selected)) {
                return recorded.stream().filter(line -> line.startsWith(trouble + "\t")).toList();
            }
            List<String> seen = new ArrayList<>(observe(trouble, etcd));
            for (int round = 1; round < ROUNDS && !recorded.containsAll(seen); round++) {
                List<String> again = observe(trouble, etcd);
                again.stream().filter(recorded::contains)
                        .forEach(line -> seen.set(again.indexOf(line), line));
            }
            return seen;
        });
        if (Boolean.getBoolean("kvd.rewrite")) {
            Files.write(TroubleRecord.ETCDCTL, lines);
        }
        assertEquals(Files.readAllLines(TroubleRecord.ETCDCTL), lines);
    }

    private List<String> observe(Trouble trouble, Program etcd) throws IOException {
        try (var round = new TroubleRound(trouble, etcd, Files.createTempDirectory(folder, ""))) {
            int seconds = trouble == Trouble.CLOSED_OUTPUT ? SECONDS_TO_PRINT : SECONDS;
            Map<Use, String> results = round.run(Use.SHARED, runs -> await(runs, seconds));
            return Use.SHARED.stream()
                    .map(use -> trouble + "\t" + use.name() + "\t" + results.get(use).strip())
                    .toList();
        }
    }

    private static void await(Map<Use, Attempt> runs, int seconds) {
        for (int i = 0; i < seconds && !runs.values().stream().allMatch(Attempt::ended); i++) {
            Await.pause(1_000);
        }
    }
}
