package kv.client.advice;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.client.access.AccessReader;
import kv.client.call.Caller;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.metrics.Scrape;

/// What is known about the cluster.
///
/// @param view the state of all members
/// @param metrics the metrics of the members that returned them, by member id
/// @param checksRights whether users must log in; empty if unknown
/// @param now the time of the reading
/// @param findings what the members report about themselves
/// @param callerExpiry when the caller's own certificate expires; empty without one
public record Evidence(ClusterView view, Map<Long, Scrape> metrics, Optional<Boolean> checksRights,
        Instant now, MemberFindings findings, Optional<Instant> callerExpiry) {

    /// Adds whether users must log in, if the cluster tells that. It takes a quorum.
    public Evidence withAuthStatus(Caller caller) {
        try {
            return view.leaderId() == 0 ? this : new Evidence(view, metrics,
                    Optional.of(new AccessReader(caller).enabled()), now, findings, callerExpiry);
        } catch (KvException unknown) {
            return this;
        }
    }

    /// The names of the members without metrics, to which some rules do not apply.
    public List<String> membersWithoutMetrics() {
        return view.members().stream().filter(member -> !metrics.containsKey(member.id()))
                .map(MemberView::shownName).toList();
    }

    /// Applies a rule to each member that has returned metrics.
    Stream<Advice> each(BiFunction<MemberView, Scrape, Optional<Advice>> rule) {
        return view.members().stream().filter(member -> metrics.containsKey(member.id()))
                .flatMap(member -> rule.apply(member, metrics.get(member.id())).stream());
    }

    /// The number of seconds for which a member has run; empty if unknown.
    OptionalDouble upSeconds(Scrape member) {
        OptionalDouble start = member.value("process_start_time_seconds");
        return start.isEmpty() ? start
                : OptionalDouble.of(now.getEpochSecond() - start.getAsDouble());
    }
}
