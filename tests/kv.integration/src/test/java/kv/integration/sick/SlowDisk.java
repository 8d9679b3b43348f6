package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import kv.harness.ExternalProgram;
import kv.harness.ProcessMember;

/// Delays the syncs of a member while it runs, through `slow-syncs.py`. Used by one thread.
public final class SlowDisk {

    private static final Path SCRIPT = Path.of(System.getProperty("kvd.root"),
            "tests/kv.integration/src/test/resources/kv/integration/sick/slow-syncs.py");

    private final Path delayFile;
    private final Path waitLog;

    /// Makes a member that is not yet started run under the script that delays syncs.
    public SlowDisk(ProcessMember member) throws IOException {
        delayFile = member.directory().resolveSibling(member.name() + ".delay");
        waitLog = Path.of(delayFile + ".held");
        Files.writeString(waitLog, "");
        setSyncDelay(Duration.ZERO);
        Path python = ExternalProgram.require("python3", "python3");
        member.launchedBy(command -> command.wrappedBy(python, SCRIPT, delayFile));
    }

    /// Sets the delay, also for the syncs that wait already.
    public void setSyncDelay(Duration delay) throws IOException {
        Path next = Files.writeString(Path.of(delayFile + ".new"), Long.toString(delay.toMillis()));
        Files.move(next, delayFile, StandardCopyOption.ATOMIC_MOVE);
    }

    /// Clears the recorded waits of earlier syncs, which a busy machine may have delayed.
    void clearWaitLog() throws IOException {
        Files.writeString(waitLog, "");
    }

    /// Fails unless some sync has waited for at least the given time.
    void requireWaitOf(Duration least) throws IOException {
        long longest =
                Files.readAllLines(waitLog).stream().mapToLong(Long::parseLong).max().orElse(0);
        assertTrue(longest >= least.toMillis(),
                "no effect: " + waitLog + " has no wait of " + least);
    }
}
