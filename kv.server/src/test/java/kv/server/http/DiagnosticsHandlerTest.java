package kv.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import kv.api.spi.http.HttpExchange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiagnosticsHandlerTest {

    private static final Set<String> WITH_SECRETS = Set.of("jdk.InitialEnvironmentVariable",
            "jdk.SystemProcess", "jdk.JVMInformation", "jdk.InitialSystemProperty");

    private final CompletableFuture<byte[]> response = new CompletableFuture<>();

    /// Recordings that run at the same time share their events, so the operator's own runs too.
    @Test
    void aProfileHasNeitherTheEnvironmentNorCommandLines(@TempDir Path directory)
            throws IOException {
        try (var operators = new Recording()) {
            WITH_SECRETS.forEach(event -> operators.enable(event).with("period", "everyChunk"));
            operators.start();
            new DiagnosticsHandler(_ -> assertThrows(NumberFormatException.class,
                    () -> Integer.parseInt("s3cret"))).handle(request());
            response.orTimeout(60, TimeUnit.SECONDS).join();
        }
        Set<String> events = RecordingFile
                .readAllEvents(Files.write(directory.resolve("kvd.jfr"), response.join())).stream()
                .map(event -> event.getEventType().getName()).collect(Collectors.toSet());
        assertTrue(events.contains("jdk.CPUInformation"), events::toString);
        assertEquals(List.of(), events.stream().filter(WITH_SECRETS::contains).toList());
        assertFalse(new String(response.join(), StandardCharsets.ISO_8859_1)
                .contains(System.getenv("PATH")));
        assertFalse(new String(response.join(), StandardCharsets.ISO_8859_1).contains("s3cret"));
    }

    private HttpExchange request() {
        return (HttpExchange) Proxy.newProxyInstance(HttpExchange.class.getClassLoader(),
                new Class<?>[] {HttpExchange.class}, (_, method, _) -> switch (method.getName()) {
                    case "method" -> "GET";
                    case "path" -> "/debug/pprof/profile";
                    case "query" -> Map.of();
                    case "peer" -> "127.0.0.1:1";
                    case "stream" -> body();
                    default -> throw new AssertionError(method);
                });
    }

    private HttpExchange.HttpBody body() {
        var bytes = new ByteArrayOutputStream();
        return new HttpExchange.HttpBody() {
            @Override
            public void write(byte[] piece) {
                bytes.writeBytes(piece);
            }

            @Override
            public void end() {
                response.complete(bytes.toByteArray());
            }
        };
    }
}
