package kv.client.advice;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.metrics.Scrape;
import kv.client.safety.DataSafety;

/// What is known about the cluster.
///
/// @param view the state of all members
/// @param metrics the metrics of the members that returned them, by member id
/// @param checksRights whether users must log in; empty if unknown
/// @param now the time of the reading
/// @param safety what the members say about the backup and about damage
public record Evidence(ClusterView view, Map<Long, Scrape> metrics, Optional<Boolean> checksRights,
        Instant now, DataSafety safety) {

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
