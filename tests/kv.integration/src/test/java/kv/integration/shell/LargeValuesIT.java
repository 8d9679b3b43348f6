package kv.integration.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;
import kv.integration.console.ConsoleClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the commands that read many values with a heap that is smaller than those values. Small
/// values come first, so that the pages have grown when the large values begin.
@Tag("long")
@Timeout(600)
class LargeValuesIT {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void commandsNeedLittleMemory(boolean isKvd) throws IOException {
        try (ProcessMember member = ProcessMember.of(
                isKvd ? ServerProgram.KVD : ServerProgram.etcd(), folder.resolve("data")).start()) {
            fill(member);
            ExternalCommand kvsh = LinkedImage.BUILT.kvsh().inDirectory(folder)
                    .withEnv("KVSH_JVM_OPTS", "-Xmx64m")
                    .with("--endpoints", member.clientUrl(), "--command-timeout=2m");
            assertPrints("256 keys", kvsh.run("du", "/"));
            assertPrints("122 MiB", kvsh.run("du", "--history", "/"));
            assertPrints("/old/a/99", kvsh.run("find", "--values", "small"));
            assertPrints("256", kvsh.run("cp", "--prefix", "/old/", "/copy/"));
            assertPrints("256", kvsh.run("mv", "--prefix", "/old/", "/copy/"));

            CommandResult unpaged = kvsh.run("get", "--prefix", "/");
            assertTrue(unpaged.err().matches(".*ask for fewer keys.*KVSH_JVM_OPTS.*\n"),
                    unpaged.err());
            CommandResult limited = kvsh.run("du", "/", "--max-recv-bytes=500000");
            assertTrue(limited.err().contains("500000"), limited.err());
        }
    }

    @Test
    void everyFormatPrintsWhatWasReceived() throws IOException {
        try (ProcessMember member = ProcessMember.kvd(folder).start()) {
            byte[] binary = new byte[20_000];
            Arrays.fill(binary, (byte) 1);
            for (int i = 0; i < 800; i++) {
                member.rpc().put("/" + i, binary);
            }
            ExternalCommand kvsh = LinkedImage.BUILT.kvsh().withEnv("KVSH_JVM_OPTS", "-Xmx64m")
                    .with("--endpoints", member.clientUrl(), "--command-timeout=2m");
            for (String format : List.of("json", "jsonl", "yaml", "csv", "protobuf")) {
                assertPrintsAll(kvsh.run("get", "--prefix", "/", "-w", format));
                assertPrintsAll(kvsh.withInput("\nget --prefix /\n\n\n").run("txn", "-w", format));
            }
            // This line of a script is read before any command runs.
            CommandResult script = kvsh.withInput("x".repeat(70_000_000)).run();
            assertTrue(script.err().matches("Error: out of memory.*KVSH_JVM_OPTS.*\n"),
                    script.err());
            assertEquals(1, script.exitCode());
        }
    }

    private static void assertPrintsAll(CommandResult result) {
        assertEquals("", result.err());
        assertTrue(result.out().length() > 16_000_000);
    }

    @Test
    void theConsoleOfASmallMemberMeasuresThem() throws IOException {
        try (HttpClient http = HttpClient.newHttpClient();
                ProcessMember member = ProcessMember.kvd(folder)
                        .start("--memory-limit=256m", "--listen-admin-urls=http://127.0.0.1:0")) {
            fill(member);
            String usage = new ConsoleClient(http, member.consoleUrl(), "").get("space").body();
            assertTrue(usage.contains("\"keys\":256"), usage);
        }
    }

    private static void fill(ProcessMember member) {
        for (int i = 0; i < 128; i++) {
            member.rpc().put("/old/a/" + i, "small");
            member.rpc().put("/old/b/" + i, new byte[1_000_000]);
        }
    }

    private static void assertPrints(String text, CommandResult result) {
        assertTrue(result.requireSuccess().contains(text), result.output());
        assertEquals("", result.err());
    }
}
