package kv.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Installs a third-party plugin into a copy of the image. This also tests that an image works at
/// another path.
@Timeout(180)
@Tag("slow")
class DroppedPluginIT {

    @Test
    void servesTheClientPort(@TempDir Path folder) throws Exception {
        LinkedImage image = LinkedImage.BUILT.copyTo(folder.resolve("elsewhere"));
        Path plugin = Files.createDirectories(image.resolve("plugins/echo"));
        Files.copy(jar(), plugin.resolve("echo.jar"));
        try (ProcessMember server =
                ProcessMember.of(ServerProgram.kvd(image), folder.resolve("data")).start();
                HttpClient http = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1).build()) {
            URI echo = server.clientUrl().resolve("/echo/there?answer=42");
            HttpResponse<String> answer = http.send(
                    HttpRequest.newBuilder(echo)
                            .POST(HttpRequest.BodyPublishers.ofString("hello")).build(),
                    HttpResponse.BodyHandlers.ofString());
            assertEquals(200, answer.statusCode());
            assertEquals("POST /echo/there\nanswer=42\n\nhello", answer.body());
            String plan = server.process().awaitLine("\"start-up plan\"");
            assertTrue(plan.contains("sample-echo"), plan);
        }
    }

    private static Path jar() throws IOException {
        Path target = Path.of(System.getProperty("kvd.root"),
                "plugins/examples/sample-echo/target");
        try (Stream<Path> files = Files.list(target)) {
            return files.filter(file -> file.getFileName().toString().endsWith(".jar"))
                    .findFirst().orElseThrow();
        }
    }
}
