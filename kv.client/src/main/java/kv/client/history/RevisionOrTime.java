package kv.client.history;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import kv.api.KvException;
import kv.api.text.GoDuration;
import kv.api.text.TimeText;

/// A point in the key history as users name it: a revision or a time. Immutable.
public sealed interface RevisionOrTime {

    /// Examples of the accepted forms, for error messages.
    String FORMS_HELP = "a revision such as @12, an age such as @5m, or a time such as @14:05 or"
            + " @2026-03-01T14:05";

    /// Returns the revision that was the newest one at this moment.
    ///
    /// @param times supplies the times of revisions; not called if this moment is a revision
    /// @throws KvException if the members do not know the revision at this time
    long revision(Supplier<RevisionTimes> times);

    /// A point in the history that is given as a revision.
    record Revision(long number) implements RevisionOrTime {

        @Override
        public long revision(Supplier<RevisionTimes> times) {
            return number;
        }
    }

    /// A point in the history that is given as a time or an age.
    ///
    /// @param fromNow computes the time, given the current time of a member
    record Time(UnaryOperator<Instant> fromNow, ZoneId zone) implements RevisionOrTime {

        @Override
        public long revision(Supplier<RevisionTimes> times) {
            return times.get().revisionAt(fromNow, zone);
        }
    }

    /// Reads one of the forms in [#FORMS_HELP], without the `@`. A time of day means its most
    /// recent occurrence.
    ///
    /// @param zone for a time without an offset
    /// @return empty if the text has none of these forms
    static Optional<RevisionOrTime> parse(String text, ZoneId zone) {
        if (text.matches("[0-9]{1,18}")) {
            return Optional.of(new Revision(Long.parseLong(text)));
        }
        try {
            return time(text, zone).map(time -> new Time(time, zone));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static Optional<UnaryOperator<Instant>> time(String text, ZoneId zone) {
        if (text.matches("[0-9]{4}-.*")) {
            return TimeText.parse(text, zone).map(time -> now -> time);
        }
        if (text.contains(":")) {
            LocalTime time = LocalTime.parse(text.indexOf(':') == 1 ? "0" + text : text);
            return Optional.of(now -> {
                ZonedDateTime today = now.atZone(zone).with(time);
                return (today.toInstant().isAfter(now) ? today.minusDays(1) : today).toInstant();
            });
        }
        String age = text.startsWith("-") ? text.substring(1) : text;
        Duration ago = Duration.ofNanos(GoDuration.parseNsWithDays(age).orElse(-1));
        return ago.isNegative() ? Optional.empty() : Optional.of(now -> now.minus(ago));
    }
}
