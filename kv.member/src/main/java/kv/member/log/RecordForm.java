package kv.member.log;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;

/// An output format of log records. Stateless.
interface RecordForm {

    /// Formats a record as text that ends with a line break.
    String line(Entry entry);

    /// The parts of one record.
    ///
    /// @param level zap's name of the level
    /// @param time when the event was logged
    /// @param caller directory, file and line of the code for kvd's loggers; the logger's name for
    ///        those of libraries
    /// @param message the text
    /// @param fields alternating names and values
    /// @param stack stack trace of the logged exception, if there is one
    record Entry(
            String level, Instant time, String caller, String message, List<Object> fields,
            Optional<String> stack) {
    }

    /// Formats a time in the local time zone, as zap does.
    static String time(Instant instant, DateTimeFormatter form) {
        return form.format(instant.atZone(ZoneId.systemDefault()));
    }
}
