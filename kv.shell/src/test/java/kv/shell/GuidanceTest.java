package kv.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import kv.api.spi.client.ClientOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// How the shell tells users where they are, and which commands there are.
@Timeout(60)
class GuidanceTest {

    private final TestShell shell = new TestShell();

    @Test
    void guidesToTheCommands() {
        shell.run("rm; history; memer; quux; help");
        assertEquals(List.of("\tdel", "\tlog", "\tmember"),
                shell.printed().lines().filter(line -> line.startsWith("\t")).toList());
        shell.assertPrinted("\nFolders:\n  ");
    }

    @Test
    void thePromptKeepsTheEnvironmentInADeepFolder() {
        shell.session.connection().target(ClientOptions.to(List.of("a:1")), Duration.ZERO);
        shell.session.place().enter("/deep".repeat(10));
        try (Prompt prompt = new Prompt(shell.session, "production")) {
            assertTrue(prompt.text(80).startsWith("production /deep"));
        }
    }
}
