package kv.member.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import kv.api.spi.plugin.PluginLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RecordThrottleTest {

    private final List<String> lines = new ArrayList<>();
    private final RecordHandler handler = new RecordHandler(new JsonForm(),
            line -> lines.add(new String(line.bytes(), StandardCharsets.UTF_8)), () -> { });
    private final Logger ours = Logger.getLogger("kv");
    private final Level levelBefore = ours.getLevel();
    private long nowNs;

    @BeforeEach
    void setLevel() {
        ours.setLevel(Level.INFO);
    }

    @AfterEach
    void restoreLogger() {
        ours.setLevel(levelBefore);
        ours.setUseParentHandlers(true);
        ours.removeHandler(handler);
    }

    private int flood(Level level, String logger) {
        lines.clear();
        for (int i = 0; i < 3_000; i++) {
            var line = new LogRecord(level, "refused " + i);
            line.setLoggerName(logger);
            handler.publish(line);
        }
        return lines.size();
    }

    private static RecordForm.Entry entry(String caller, String text) {
        return new RecordForm.Entry(
                "warn", Instant.EPOCH, caller, text, List.of("a", text), Optional.of(text));
    }

    @Test
    void limitsAllButTheAudit() {
        assertTrue(flood(Level.WARNING, "kv.transport") < 2_000);
        assertTrue(flood(Level.INFO, "a.library") < 2_000);
        assertEquals(3_000, flood(Level.INFO, Logging.AUDIT_LOGGER));
    }

    /// A slow request is a warning, and the level debug promises a record for every request.
    @Test
    void limitsNothingAtLevelDebug() {
        ours.setLevel(Level.FINE);
        assertEquals(3_000, flood(Level.FINE, "kv.transport"));
        assertEquals(3_000, flood(Level.WARNING, "kv.transport"));
    }

    @Test
    void theWarningsOfALibraryDoNotHideItsErrors() {
        flood(Level.WARNING, "a.library");
        assertTrue(flood(Level.SEVERE, "a.library") >= 1_000);
    }

    @Test
    void aFloodOfAPluginHidesNoOtherMessage() {
        ours.addHandler(handler);
        ours.setUseParentHandlers(false);
        PluginLog log = Log.named("kv.plugin.a").forPlugin("a");
        for (int i = 0; i < 2_000; i++) {
            log.warn("refused a token");
        }
        log.warn("cannot fetch keys");
        assertTrue(lines.getLast().contains("cannot fetch keys"), lines.getLast());
        assertTrue(lines.getLast().contains("log/RecordThrottleTest.java"), lines.getLast());
    }

    @Test
    void aFloodHidesNoOtherSourceAndIsCounted() {
        var throttle = new RecordThrottle(() -> nowNs);
        assertEquals(1_000, Stream.generate(() -> entry("a", "b")).limit(1_050)
                .flatMap(next -> throttle.admit(next).stream()).count());
        assertTrue(throttle.admit(entry("other", "b")).isPresent());
        nowNs += TimeUnit.SECONDS.toNanos(1);
        assertEquals(List.of("a", "b", "skipped-records", 50L),
                throttle.admit(entry("a", "b")).orElseThrow().fields());
    }

    @Test
    void truncatesLongTextsWithoutShowingAPassword() {
        String before = "a".repeat(RecordThrottle.MAX_TEXT_CHARS - "http://b:s3cret".length());
        RecordForm.Entry written = new RecordThrottle(() -> nowNs)
                .admit(entry("a", before + "http://b:s3cret@c/" + "d".repeat(1 << 20)))
                .orElseThrow();
        assertTrue(new JsonForm().line(written).length() < 50_000);
        assertEquals(List.of("a", before + "http://b:<hidde…"), written.fields());
    }
}
