package kv.client.events;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kv.api.KvException;
import kv.api.report.LostMembersReport;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.local.MemberCalls;

/// The time since which each unresponsive member has been down, as far as the other members have
/// seen it.
///
/// @param downSince the time of each loss by member id, on the reader's clock
public record LostMembers(Map<Long, Instant> downSince) {

    /// The result if no member reports a lost member.
    public static final LostMembers UNKNOWN = new LostMembers(Map.of());

    /// Asks only the members that have just returned their status, and only if some other member
    /// has not.
    public static LostMembers read(MemberCalls calls, ClusterView view, InstantSource clock) {
        if (view.lostMembers().isEmpty()) {
            return UNKNOWN;
        }
        try {
            return new LostMembers(calls.askSome(
                    id -> view.member(id).flatMap(MemberView::status).isPresent(), "lost-members",
                    LostMembersReport.class, (id, report) -> times(report, view, clock.instant()))
                    .values().stream().flatMap(one -> one.entrySet().stream())
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue,
                            (one, other) -> one.isAfter(other) ? one : other)));
        } catch (KvException e) {
            return UNKNOWN;
        }
    }

    private static Map<Long, Instant> times(
            LostMembersReport report, ClusterView view, Instant now) {
        return view.lostMembers().stream()
                .filter(member -> report.lostMs().containsKey(member.hexId()))
                .collect(Collectors.toMap(MemberView::id,
                        member -> now.minusMillis(report.lostMs().get(member.hexId()))));
    }

    /// A sentence for each lost member, in the order of their names.
    public List<String> sentences(ClusterView view, Instant now) {
        return downSince.entrySet().stream().map(lost ->
                view.member(lost.getKey()).orElseThrow().shownName() + " has been down since "
                + lost.getValue().truncatedTo(ChronoUnit.SECONDS) + ", for "
                + EventSentences.formatDuration(Duration.between(lost.getValue(), now).toMillis())
                + ".").sorted().toList();
    }
}
