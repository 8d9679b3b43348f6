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
import kv.client.local.Answers;
import kv.client.local.MemberCalls;
import kv.client.local.Unknown;

/// The events of a cluster, each once, from the records of all members that answer. Immutable.
///
/// @param events the merged events, the oldest first
/// @param clocks a sentence for each member whose times were corrected
/// @param answered the number of members that have answered
/// @param unknown the members whose records are missing
public record Timeline(
        List<Event> events, List<String> clocks, int answered, List<Unknown> unknown) {

    private static final Duration TOLERANCE = Duration.ofMillis(500);

    /// @param time when the event was first seen, by the reader's clock
    /// @param kind such as `election`
    /// @param trouble whether the event is a fault
    /// @param witnesses the names of the members that have recorded the event
    /// @param recordIds the ids of the members' records. Events of two readings are the same if
    ///     they have an id in common
    public record Event(Instant time, String kind, boolean trouble, String sentence,
            List<String> witnesses, List<String> recordIds) {
    }

    /// The event records of one member.
    ///
    /// @param ahead how far the member's clock is ahead of the reader's
    record Report(String member, Duration ahead, List<Sighting> sightings) {

        /// The member's clock counts as correct if its time lies between the request and the
        /// response.
        static Report of(String member, EventsReport report, Instant asked, Instant answered) {
            Instant now = Instant.parse(report.now());
            Duration ahead = now.isBefore(asked.minus(TOLERANCE))
                    || now.isAfter(answered.plus(TOLERANCE))
                    ? Duration.ofMillis(now.toEpochMilli() - answered.toEpochMilli())
                    : Duration.ZERO;
            return new Report(member, ahead, report.events().reversed().stream()
                    .flatMap(one -> Sighting.of(one, member, ahead).stream()).toList());
        }

        private String clock() {
            return "The clock of " + member + " is " + Sentences.span(ahead.abs().toMillis())
                    + (ahead.isNegative() ? " behind" : " ahead") + "; its times are corrected.";
        }
    }

    /// Asks all members. Needs no quorum.
    ///
    /// @throws kv.api.KvException if the caller is not root
    public static Timeline read(MemberCalls calls, InstantSource clock) {
        Instant asked = clock.instant();
        return of(calls.askAll("events", MemberCalls.NO_REQUEST, EventsReport.class,
                (member, report) -> Report.of(member, report, asked, clock.instant())));
    }

    static Timeline of(Answers<Report> answers) {
        List<Report> reports = answers.values();
        List<Sighting> all = reports.stream().flatMap(report -> report.sightings().stream())
                .sorted(Comparator.comparing(Sighting::time)).toList();
        Map<String, String> names = new HashMap<>();
        all.stream().filter(one -> !one.name().isEmpty())
                .forEach(one -> names.put(one.subject(), one.name()));
        answers.all().forEach(answer -> names.put(Long.toHexString(answer.id()), answer.member()));
        Map<String, Instant> removals = new HashMap<>();
        all.stream().filter(one -> one.kind() == EventKind.MEMBER_REMOVED)
                .forEach(one -> removals.putIfAbsent(one.subject(), one.time()));
        return new Timeline(SightingMerge.merge(MemberExits.explain(all)).stream()
                        .map(new Sentences(names, removals)::event).toList(),
                reports.stream().filter(one -> !one.ahead().isZero()).map(Report::clock).toList(),
                reports.size(), answers.unknown());
    }
}
