package kv.admin.overview;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kv.admin.frame.Inline;
import kv.client.cluster.MemberView;
import kv.client.metrics.Scrape;

/// The metrics of all members in the last hour, for the console's charts. Thread-safe.
///
/// The console's own member is always recorded. The others are recorded until an hour after the
/// last visit of the overview, so that a console that nobody uses sends no requests.
final class ClusterHour {

    private static final long HOUR_MS = 3_600_000;

    private final InstantSource clock;
    private final Map<Long, LastHour> hoursByMember = new HashMap<>();
    private List<MemberView> members = List.of();
    private long localId;
    private long lastVisitMs;
    private long endMs;

    /// The charts. All lists end at the same time; they may begin at different ones.
    ///
    /// @param own the charts of the console's own member
    /// @param endMs the time of the last values, in milliseconds since 1970
    record Hour(@Inline LastHour.Charts own, long endMs, List<Line> members) {
    }

    /// The charts of one member.
    record Line(String name, @Inline LastHour.Charts charts) {
    }

    ClusterHour(InstantSource clock) {
        this.clock = clock;
    }

    /// Records a visit of the overview page, and the members that the page has shown.
    synchronized void onVisit(List<MemberView> seen) {
        lastVisitMs = clock.millis();
        if (!seen.isEmpty()) {
            members = seen;
        }
    }

    /// The members whose metrics should be read now, apart from the console's own.
    synchronized List<MemberView> membersToScrape(long ownId) {
        return clock.millis() - lastVisitMs > HOUR_MS ? List.of()
                : members.stream().filter(member -> member.id() != ownId).toList();
    }

    /// Records one scrape of the members' metrics. A member that is missing in the scrape gets a
    /// gap in its charts.
    ///
    /// @param ownReads the number of reads that the console has made at its own member
    synchronized void add(Map<Long, Scrape> metrics, long ownId, long ownReads) {
        localId = ownId;
        endMs = clock.millis();
        hoursByMember.keySet().removeIf(id -> id != localId
                && members.stream().noneMatch(member -> member.id() == id));
        metrics.keySet().forEach(id -> hoursByMember.computeIfAbsent(id, absent -> new LastHour()));
        hoursByMember.forEach((id, hour) ->
                hour.add(metrics.getOrDefault(id, Scrape.of("")), id == localId ? ownReads : 0));
    }

    /// The requests per second to the console's own member, the oldest value first.
    synchronized List<Double> localRequestRates() {
        return hourOf(localId).rates();
    }

    /// The charts of all members for the last hour.
    synchronized Hour charts() {
        return new Hour(hourOf(localId).charts(), endMs, members.stream()
                .map(member -> new Line(member.shownName(), hourOf(member.id()).charts()))
                .toList());
    }

    private LastHour hourOf(long id) {
        return hoursByMember.getOrDefault(id, new LastHour());
    }
}
