package kv.shell.command;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.client.cluster.ClusterView;
import kv.client.cluster.Verdict;
import kv.client.limit.Flood;
import kv.client.limit.Limits;
import kv.client.traffic.Clients;
import kv.shell.session.CommandFailure;
import kv.shell.session.Connection;

/// What `status` says about clients: a flood, and the limits that are set.
final class LoadStatus {

    private static final int NAMED = 3;

    private LoadStatus() {
    }

    /// Returns nothing if there is neither, and to a caller who is not root. Nor does it ask while
    /// a member is silent or there is no leader, because that is then the incident.
    static List<Verdict> of(Connection connection, ClusterView view) {
        if (view.leaderId() == 0 || !view.silentMembers().isEmpty()) {
            return List.of();
        }
        try {
            return connection.atMembers(calls -> Stream.concat(
                    Flood.find(Clients.read(calls)).map(Flood::verdict).stream(),
                    limits(Limits.read(calls)).stream()).toList());
        } catch (KvException | CommandFailure _) {
            return List.of();
        }
    }

    private static Optional<Verdict> limits(Limits limits) {
        List<String> names = limits.entries().stream()
                .map(entry -> entry.limit().subject().toString()).distinct().toList();
        String more = names.size() > NAMED ? " and " + (names.size() - NAMED) + " more" : "";
        return names.isEmpty() ? Optional.empty() : Optional.of(new Verdict(Verdict.Level.HEALTHY,
                "Limited: " + names.stream().limit(NAMED).collect(Collectors.joining(", "))
                        + more + ".", "", List.of("limit list")));
    }
}
