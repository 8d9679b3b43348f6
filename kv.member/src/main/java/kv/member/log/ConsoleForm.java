package kv.member.log;

import java.time.format.DateTimeFormatter;
import kv.api.text.TerminalEscaper;

/// zap's console format: time, level, caller and message separated by tabs, followed by the fields
/// as JSON.
final class ConsoleForm implements RecordForm {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSXX");

    @Override
    public String line(Entry entry) {
        String line = String.join("\t", RecordForm.time(entry.time(), TIME), entry.level(),
                entry.caller(), TerminalEscaper.of(entry.message()));
        if (!entry.fields().isEmpty()) {
            line += "\t" + JsonForm.object(entry.fields());
        }
        return line + entry.stack().map(stack -> "\n" + TerminalEscaper.of(stack)).orElse("")
                + "\n";
    }
}
