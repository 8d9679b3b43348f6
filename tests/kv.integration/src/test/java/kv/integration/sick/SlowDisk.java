package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import kv.harness.ExternalProgram;
import kv.harness.Member;

/// Delays the syncs of a member while it runs, through `slow-syncs.py`. Used by one thread.
final class SlowDisk {

    private static final Path SCRIPT = Path.of(System.getProperty("kvd.root"),
            "tests/kv.integration/src/test/resources/kv/integration/sick/slow-syncs.py");

    private final Path setting;
    private final Path held;

    /// Makes a member that is not yet started run under the script that delays syncs.
    SlowDisk(Member member) throws IOException {
        setting = member.directory().resolveSibling(member.name() + ".delay");
        held = Path.of(setting + ".held");
        Files.writeString(held, "");
        delay(Duration.ZERO);
        Path python = ExternalProgram.require("python3", "python3");
        member.launchedBy(command -> command.through(python, SCRIPT, setting));
    }

    /// Sets the delay, also for the syncs that wait already.
    void delay(Duration delay) throws IOException {
        Path next = Files.writeString(Path.of(setting + ".new"), Long.toString(delay.toMillis()));
        Files.move(next, setting, StandardCopyOption.ATOMIC_MOVE);
    }

    /// Clears the recorded waits of earlier syncs, which a busy machine may have delayed.
    void forget() throws IOException {
        Files.writeString(held, "");
    }

    /// Fails unless some sync has waited for at least the given time.
    void requireWaitOf(Duration least) throws IOException {
        long longest = Files.readAllLines(held).stream().mapToLong(Long::parseLong).max().orElse(0);
        assertTrue(longest >= least.toMillis(), "no effect: " + held + " has no wait of " + least);
    }
}
