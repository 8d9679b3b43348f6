package kv.member.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class RecordFiltersTest {

    private static final String URL = "http://ann:s3cret@proxy:3128";

    private static String line(RecordForm form) {
        var out = new ByteArrayOutputStream();
        var record = new LogRecord(Level.WARNING, "\u001b[2J " + URL);
        var failure = new IOException(URL);
        record.setParameters(new Object[] {
            new Fields(List.of("urls", List.of(URI.create(URL)), "error", failure), false)});
        record.setThrown(failure);
        new RecordHandler(form, line -> out.writeBytes(line.bytes()), () -> { }).publish(record);
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void noPartOfARecordHasAPasswordOrControlsATerminal() {
        for (String line : List.of(line(new JsonForm()), line(new ConsoleForm()))) {
            assertEquals(5, line.split("ann:<hidden>@proxy").length, line);
            assertFalse(line.contains("s3cret") || line.contains("\u001b"), line);
        }
    }
}
