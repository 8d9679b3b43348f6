package kv.client.events;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kv.api.events.EventKind;
import kv.api.report.EventsReport;
import kv.client.local.MemberAnswers;
import kv.client.local.MemberCalls;
import kv.client.local.MissingAnswer;

/// The events of a cluster, each once, from the records of all members that answer. Immutable.
///
/// @param events the merged events, the oldest first
/// @param clockNotes a sentence for each member whose times were corrected
/// @param answeredCount the number of members that have answered
/// @param missingAnswers the members whose records are missing
public record EventTimeline(List<Event> events, List<String> clockNotes, int answeredCount,
        List<MissingAnswer> missingAnswers) {

    private static final Duration CLOCK_TOLERANCE = Duration.ofMillis(500);

    /// @param time when the event was first seen, by the reader's clock
    /// @param kind such as `election`
    /// @param fault whether the event is a fault
    /// @param witnesses the names of the members that have recorded the event
    /// @param recordIds the ids of the members' records. Events of two readings are the same if
    ///     they have an id in common
    public record Event(Instant time, String kind, boolean fault, String sentence,
            List<String> witnesses, List<String> recordIds) {
    }

    /// The event records of one member.
    ///
    /// @param clockOffset how far the member's clock is ahead of the reader's
    record Report(String member, Duration clockOffset, List<EventSighting> sightings) {

        /// The member's clock counts as correct if its time lies between the request and the
        /// response.
        static Report of(String member, EventsReport report, Instant asked, Instant answered) {
            Instant now = Instant.parse(report.now());
            Duration ahead = now.isBefore(asked.minus(CLOCK_TOLERANCE))
                    || now.isAfter(answered.plus(CLOCK_TOLERANCE))
                    ? Duration.ofMillis(now.toEpochMilli() - answered.toEpochMilli())
                    : Duration.ZERO;
            return new Report(member, ahead, report.events().reversed().stream()
                    .flatMap(one -> EventSighting.of(one, member, ahead).stream()).toList());
        }

        private String clockNote() {
            return "The clock of " + member + " is "
                    + EventSentences.formatDuration(clockOffset.abs().toMillis())
                    + (clockOffset.isNegative() ? " behind" : " ahead")
                    + "; its times are corrected.";
        }
    }

    /// Asks all members. Needs no quorum.
    ///
    /// @throws kv.api.KvException if the caller is not root
    public static EventTimeline read(MemberCalls calls, InstantSource clock) {
        Instant asked = clock.instant();
        return of(calls.askAll("events", MemberCalls.NO_REQUEST, EventsReport.class,
                (member, report) -> Report.of(member, report, asked, clock.instant())));
    }

    static EventTimeline of(MemberAnswers<Report> answers) {
        List<Report> reports = answers.values();
        List<EventSighting> all = reports.stream().flatMap(report -> report.sightings().stream())
                .sorted(Comparator.comparing(EventSighting::time)).toList();
        Map<String, String> names = new HashMap<>();
        all.stream().filter(one -> !one.subjectName().isEmpty())
                .forEach(one -> names.put(one.subjectId(), one.subjectName()));
        answers.all().forEach(answer -> names.put(Long.toHexString(answer.id()), answer.member()));
        Map<String, Instant> removals = new HashMap<>();
        all.stream().filter(one -> one.kind() == EventKind.MEMBER_REMOVED)
                .forEach(one -> removals.putIfAbsent(one.subjectId(), one.time()));
        return new EventTimeline(SightingMerge.merge(MemberExits.explain(all)).stream()
                        .map(new EventSentences(names, removals)::event).toList(),
                reports.stream().filter(one -> !one.clockOffset().isZero()).map(Report::clockNote)
                        .toList(),
                reports.size(), answers.missingAnswers());
    }
}
