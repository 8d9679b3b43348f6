package kv.server.http;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.member.log.Log;
import kv.transport.http.PlainText;

/// `/debug/pprof/` (`--enable-pprof`): diagnostics of the JVM, in place of Go's profiles.
///
/// - `profile?seconds=30` records for that time and returns a flight recording, which JDK Mission
///   Control and `jfr` read. One recording at a time. It needs no login, so it contains neither
///   the environment, nor command lines, nor the messages of exceptions.
/// - `threads` returns the stacks of all threads.
public final class DiagnosticsHandler implements HttpHandler {

    private static final Log LOG = Log.of(DiagnosticsHandler.class);
    private static final String PATH = "/debug/pprof";
    private static final long MAX_SECONDS = 600;
    private static final long MAX_BYTES = 64L << 20;
    /// The recording, its two copies, and a margin.
    private static final long DISK_BYTES = 4 * MAX_BYTES;
    private static final int PIECE_BYTES = 64 << 10;
    /// Events that may contain passwords. They are removed from the file, because disabling them
    /// has no effect while another recording of this JVM enables them.
    private static final Set<String> SECRET_EVENTS = Set.of("jdk.InitialEnvironmentVariable",
            "jdk.InitialSystemProperty", "jdk.JVMInformation", "jdk.StringFlag",
            "jdk.StringFlagChanged", "jdk.JavaAgent", "jdk.NativeAgent", "jdk.ProcessStart",
            "jdk.SystemProcess",
            // The message of an exception may quote a request.
            "jdk.JavaExceptionThrow", "jdk.JavaErrorThrow");
    private static final String INDEX = """
            profile?seconds=30   a flight recording of the next 30 seconds: open it with JDK Mission
                                 Control, or with: jfr summary FILE
            threads              the stacks of all threads
            """;

    private final LongConsumer pauseMs;
    private final Path spare;
    private final AtomicBoolean recording = new AtomicBoolean();

    /// @param pauseMs waits for a number of milliseconds
    /// @param spare is created for recordings if the temporary folder is not writable
    public DiagnosticsHandler(LongConsumer pauseMs, Path spare) {
        this.spare = spare;
        this.pauseMs = pauseMs;
    }

    @Override
    public Set<String> prefixes() {
        return Set.of(PATH);
    }

    @Override
    public void handle(HttpExchange exchange) {
        if (!exchange.method().equals("GET")) {
            PlainText.methodNotAllowed(exchange, "GET");
            return;
        }
        switch (exchange.path()) {
            case PATH, PATH + "/" -> text(exchange, INDEX);
            case PATH + "/threads", PATH + "/goroutine" -> text(exchange, threads());
            case PATH + "/profile" -> record(exchange);
            default -> PlainText.notFound(exchange);
        }
    }

    private static void text(HttpExchange exchange, String text) {
        exchange.respond(200, Map.of("Content-Type", "text/plain; charset=utf-8"),
                text.getBytes(StandardCharsets.UTF_8));
    }

    private static String threads() {
        return Thread.getAllStackTraces().entrySet().stream()
                .map(entry -> entry.getKey().getName() + " (" + entry.getKey().getState() + ")\n"
                        + Arrays.stream(entry.getValue()).map(frame -> "    " + frame + "\n")
                                .collect(Collectors.joining()))
                .sorted().collect(Collectors.joining("\n"));
    }

    private void record(HttpExchange exchange) {
        String asked = exchange.query().getOrDefault("seconds", List.of("30")).getFirst();
        if (!asked.matches("[0-9]{1,3}") || Long.parseLong(asked) > MAX_SECONDS) {
            PlainText.error(exchange, 400, "seconds must be a number from 0 to " + MAX_SECONDS);
        } else if (!recording.compareAndSet(false, true)) {
            PlainText.error(exchange, 503, "another recording is running");
        } else {
            Thread.ofPlatform().daemon().name("kvd-recording")
                    .start(() -> record(exchange, Long.parseLong(asked)));
        }
    }

    private void record(HttpExchange exchange, long seconds) {
        LOG.info("flight recording started", "seconds", seconds, "remote", exchange.peer());
        try {
            record(exchange, seconds, RecordingFolder.prepare(spare, DISK_BYTES));
        } catch (IOException | ParseException | IllegalStateException e) {
            LOG.warn("flight recording failed", "error", e);
            PlainText.error(exchange, 500, "the recording failed: " + e.getMessage());
        } finally {
            recording.set(false);
        }
    }

    private void record(HttpExchange exchange, long seconds, Path folder)
            throws IOException, ParseException {
        try (var flight = new Recording(Configuration.getConfiguration("profile"))) {
            flight.setMaxSize(MAX_BYTES);
            flight.start();
            pauseMs.accept(seconds * 1_000);
            flight.stop();
            Path file = Files.createTempFile(folder, "kvd", ".jfr");
            try {
                dumpWithoutSecrets(flight, file);
                send(exchange, file);
            } finally {
                Files.delete(file);
            }
        }
    }

    private static void dumpWithoutSecrets(Recording flight, Path file) throws IOException {
        Path whole = Files.createTempFile(file.getParent(), "kvd", ".jfr");
        try {
            flight.dump(whole);
            try (var events = new RecordingFile(whole)) {
                events.write(file,
                        event -> !SECRET_EVENTS.contains(event.getEventType().getName()));
            }
        } finally {
            Files.delete(whole);
        }
    }

    private static void send(HttpExchange exchange, Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            HttpExchange.HttpBody body = exchange.stream(200, Map.of(
                    "Content-Type", "application/octet-stream",
                    "Content-Disposition", "attachment; filename=\"kvd.jfr\""));
            for (byte[] piece = in.readNBytes(PIECE_BYTES); piece.length > 0;
                    piece = in.readNBytes(PIECE_BYTES)) {
                body.write(piece);
            }
            body.end();
        }
    }
}
