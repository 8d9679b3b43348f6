package kv.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import kv.tck.http.TestExchange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiagnosticsHandlerTest {

    private static final Set<String> WITH_SECRETS = Set.of("jdk.InitialEnvironmentVariable",
            "jdk.SystemProcess", "jdk.JVMInformation", "jdk.InitialSystemProperty");

    private final TestExchange profile = TestExchange.get("/debug/pprof/profile");

    /// Recordings that run at the same time share their events, so the operator's own runs too.
    @Test
    void aProfileHasNeitherTheEnvironmentNorCommandLines(@TempDir Path directory)
            throws IOException {
        try (var operators = new Recording()) {
            WITH_SECRETS.forEach(event -> operators.enable(event).with("period", "everyChunk"));
            operators.start();
            new DiagnosticsHandler(unused -> assertThrows(NumberFormatException.class,
                    () -> Integer.parseInt("s3cret")), directory).handle(profile);
            profile.awaitEnd();
        }
        Set<String> events = RecordingFile
                .readAllEvents(Files.write(directory.resolve("kvd.jfr"), profile.bytes())).stream()
                .map(event -> event.getEventType().getName()).collect(Collectors.toSet());
        assertTrue(events.contains("jdk.CPUInformation"), events::toString);
        assertEquals(List.of(), events.stream().filter(WITH_SECRETS::contains).toList());
        assertFalse(new String(profile.bytes(), StandardCharsets.ISO_8859_1)
                .contains(System.getenv("PATH")));
        assertFalse(new String(profile.bytes(), StandardCharsets.ISO_8859_1).contains("s3cret"));
    }
}
