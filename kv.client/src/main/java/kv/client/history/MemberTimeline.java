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
/// @param complete no revision after the spans was made before this time
/// @param spans the time spans in which runs of revisions were made, by the last revision of each
///     run
record MemberTimeline(Instant now, Instant complete, NavigableMap<Long, TimeSpan> spans) {

    /// The last revision that was certainly made by a time.
    ///
    /// @param revision 0 if none is known
    /// @param doubt how long before the requested time later revisions may already have been made
    /// @param next the time span of the next revisions; empty if the member has seen none
    record Found(long revision, Duration doubt, Optional<Map.Entry<Long, TimeSpan>> next) {
    }

    static MemberTimeline of(RevisionTimesReport report) {
        NavigableMap<Long, TimeSpan> spans = new TreeMap<>();
        for (List<Long> span : report.spans()) {
            spans.put(span.get(0), new TimeSpan(
                    Optional.of(Instant.ofEpochMilli(span.get(1))).filter(Instant.EPOCH::isBefore),
                    Instant.ofEpochMilli(span.get(2))));
        }
        return new MemberTimeline(Instant.ofEpochMilli(report.now()),
                Instant.ofEpochMilli(report.complete()),
                Collections.unmodifiableNavigableMap(spans));
    }

    Optional<TimeSpan> timeOf(long revision) {
        return Optional.ofNullable(spans.ceilingEntry(revision)).map(Map.Entry::getValue);
    }

    Found at(Instant time) {
        long revision = 0;
        for (Map.Entry<Long, TimeSpan> span : spans.entrySet()) {
            if (span.getValue().latest().isAfter(time)) {
                return new Found(revision, Duration.between(
                        span.getValue().earliest().orElse(Instant.EPOCH), time), Optional.of(span));
            }
            revision = span.getKey();
        }
        return new Found(revision, Duration.between(complete, time), Optional.empty());
    }
}
