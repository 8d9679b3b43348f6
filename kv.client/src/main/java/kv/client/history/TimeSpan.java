package kv.client.history;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/// The times between which a revision was made. Immutable.
///
/// @param earliest empty if no member knows a lower bound
public record TimeSpan(Optional<Instant> earliest, Instant latest) {

    /// A span up to this length is written as one time.
    static final Duration MAX_POINT_LENGTH = Duration.ofSeconds(3);
    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");
    private static final int DATE_PREFIX_CHARS = "2026-03-01 ".length();

    /// The length of the span. A span without an earliest time is longer than any other.
    Duration length() {
        return Duration.between(earliest.orElse(Instant.EPOCH), latest);
    }

    /// Describes the span, such as `2026-03-01 14:05:09`, `2026-03-01 14:05:09 to 14:20:00` or
    /// `before 2026-03-01 14:20:00`.
    public String inWords(ZoneId zone) {
        String end = text(latest, zone);
        if (earliest.isEmpty()) {
            return "before " + end;
        }
        if (length().compareTo(MAX_POINT_LENGTH) <= 0) {
            return end;
        }
        String start = text(earliest.get(), zone);
        return start + " to " + (start.regionMatches(0, end, 0, DATE_PREFIX_CHARS)
                ? end.substring(DATE_PREFIX_CHARS) : end);
    }

    static String text(Instant time, ZoneId zone) {
        return TIME_FORMAT.format(time.atZone(zone));
    }
}
