package kv.client.history;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import kv.api.report.RevisionTimesReport;

/// What one member knows about the times of revisions. Immutable.
///
/// @param now the current time on the member's clock
/// @param completeUntil no revision after the spans was made before this time
/// @param spans the time spans in which runs of revisions were made, by the last revision of each
///     run
record MemberRevisionTimes(Instant now, Instant completeUntil, NavigableMap<Long, TimeSpan> spans) {

    /// The last revision that was certainly made by a time.
    ///
    /// @param revision 0 if none is known
    /// @param uncertainty how long before the requested time later revisions may already have been
    ///     made
    /// @param nextSpan the time span of the next revisions; empty if the member has seen none
    record RevisionEstimate(long revision, Duration uncertainty,
            Optional<Map.Entry<Long, TimeSpan>> nextSpan) {
    }

    static MemberRevisionTimes of(RevisionTimesReport report) {
        NavigableMap<Long, TimeSpan> spans = new TreeMap<>();
        for (List<Long> span : report.spans()) {
            spans.put(span.get(0), new TimeSpan(
                    Optional.of(Instant.ofEpochMilli(span.get(1))).filter(Instant.EPOCH::isBefore),
                    Instant.ofEpochMilli(span.get(2))));
        }
        return new MemberRevisionTimes(Instant.ofEpochMilli(report.now()),
                Instant.ofEpochMilli(report.complete()),
                Collections.unmodifiableNavigableMap(spans));
    }

    Optional<TimeSpan> timeOf(long revision) {
        return Optional.ofNullable(spans.ceilingEntry(revision)).map(Map.Entry::getValue);
    }

    RevisionEstimate revisionAt(Instant time) {
        long revision = 0;
        for (Map.Entry<Long, TimeSpan> span : spans.entrySet()) {
            if (span.getValue().latest().isAfter(time)) {
                return new RevisionEstimate(revision, Duration.between(
                        span.getValue().earliest().orElse(Instant.EPOCH), time), Optional.of(span));
            }
            revision = span.getKey();
        }
        return new RevisionEstimate(revision, Duration.between(completeUntil, time),
                Optional.empty());
    }
}
