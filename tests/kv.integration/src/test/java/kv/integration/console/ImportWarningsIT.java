package kv.integration.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import kv.harness.CommandResult;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The console and kvsh warn of the same fields in an imported file.
@Tag("long")
@Timeout(120)
class ImportWarningsIT {

    @TempDir
    private Path folder;

    @Test
    void bothToolsWarnOfATimeToLive() throws IOException {
        Path file = Files.writeString(folder.resolve("keys.json"),
                "{\"key\":\"/locks/job\",\"value\":\"host-1\",\"ttl\":600}");
        String warning = "The field \"ttl\" (line 1) is ignored: it makes no key expire.";
        try (HttpClient http = HttpClient.newHttpClient();
                ProcessMember member = ProcessMember.kvd(folder.resolve("data"))
                        .start("--listen-admin-urls=http://127.0.0.1:0")) {
            String preview = new ConsoleClient(http, member.consoleUrl(), "").post("keys/import",
                    "{'preview':true,'file64':'%s'}".formatted(
                            Base64.getEncoder().encodeToString(Files.readAllBytes(file)))).body();
            assertTrue(preview.contains("\"created\":1,")
                    && preview.contains(warning.replace("\"", "\\\"")), preview);
            CommandResult imported =
                    LinkedImage.BUILT.kvsh().run("--endpoints", member.clientUrl(), "import", file);
            imported.requireSuccess();
            assertEquals("Warning: " + warning + "\n", imported.err());
        }
    }
}
