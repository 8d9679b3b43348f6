package kv.api.text;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads a date and time in the forms that the server's log, the commands and the console print.
/// Names of zones such as `CST` are refused, because they are ambiguous. Stateless.
public final class TimeText {

    private static final Pattern TIME = Pattern.compile("(?i)(?<date>[0-9]{4}-[0-9]{2}-[0-9]{2})"
            + "(?:[T ](?<time>[0-9:.]+)"
            + "(?<zone> ?(?:Z|UTC|GMT|(?:UTC|GMT)?(?<offset>[+-][0-9:]+)))?)?");

    private TimeText() {
    }

    /// Reads a time that names its zone, and so means the same on every machine.
    ///
    /// @return empty for any other text
    public static Optional<Instant> parseZoned(String text) {
        Matcher parts = TIME.matcher(text);
        return parts.matches() && parts.group("zone") != null
                ? parse(text, ZoneOffset.UTC) : Optional.empty();
    }

    /// Reads a time, or a date, which stands for the start of the day.
    ///
    /// @param localZone applies if the text names no zone
    /// @return empty for any other text
    public static Optional<Instant> parse(String text, ZoneId localZone) {
        Matcher parts = TIME.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            ZoneId zone = parts.group("zone") == null ? localZone : offset(parts.group("offset"));
            LocalTime time = parts.group("time") == null
                    ? LocalTime.MIDNIGHT : LocalTime.parse(parts.group("time"));
            return Optional.of(
                    LocalDate.parse(parts.group("date")).atTime(time).atZone(zone).toInstant());
        } catch (DateTimeException outOfRange) {
            return Optional.empty();
        }
    }

    /// Browsers write `GMT+5:30`, where Java needs two digits for the hours.
    private static ZoneOffset offset(String text) {
        return text == null ? ZoneOffset.UTC
                : ZoneOffset.of(text.replaceFirst("(?<=[+-])(?=[0-9]:)", "0"));
    }
}
