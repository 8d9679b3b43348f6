package kv.shell.command;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.client.audit.AuditTrail;
import kv.client.audit.PrefixDeletion;
import kv.client.cluster.ClusterView;
import kv.client.cluster.Topic;
import kv.client.cluster.Verdict;
import kv.client.history.RevisionPeriod;
import kv.client.keys.KeySpace;
import kv.client.limit.ClientFlood;
import kv.client.limit.ClusterLimits;
import kv.client.limit.MissingLimit;
import kv.client.traffic.ClientTraffic;
import kv.shell.command.history.RevertCommandLine;
import kv.shell.session.CommandFailure;
import kv.shell.session.Connection;
import kv.shell.session.Place;

/// What `status` says about clients: a flood, the limits that are set, and a deleted prefix.
final class LoadStatus {

    private static final int MAX_NAMED_LIMITS = 3;

    private LoadStatus() {
    }

    /// Returns the findings about clients, which only root may know. Asks nothing while a
    /// member is silent or there is no leader, because that outage is then the problem to report.
    static List<Verdict> of(Connection connection, Place place, ClusterView view) {
        if (view.leaderId() == 0 || !view.silentMembers().isEmpty()) {
            return List.of();
        }
        try {
            return connection.atMembers(calls -> {
                List<Verdict> findings = new ArrayList<>();
                ClientFlood.find(ClientTraffic.read(calls)).map(ClientFlood::verdict)
                        .ifPresent(findings::add);
                ClusterLimits limits = ClusterLimits.read(calls);
                limits(limits).ifPresent(findings::add);
                missingLimits(limits.missingLimits()).ifPresent(findings::add);
                deletion(connection, place, AuditTrail.latest(calls, AuditTrail.MAX_ENTRIES))
                        .ifPresent(findings::add);
                return findings;
            });
        } catch (KvException refusal) {
            return refusal.status() != StatusCode.PERMISSION_DENIED ? List.of()
                    : List.of(new Verdict(Verdict.Level.HEALTHY, "Unchecked: floods, limits and"
                            + " deleted prefixes, which only root may see.", "", List.of(),
                            Topic.HEALTH));
        } catch (CommandFailure _) {
            return List.of();
        }
    }

    private static Optional<Verdict> deletion(
            Connection connection, Place place, AuditTrail trail) {
        Instant now = InstantSource.system().instant();
        return connection.read(true, caller -> PrefixDeletion.find(trail, KeySpace.of(caller), now))
                .map(found -> new Verdict(Verdict.Level.HEALTHY, found.sentence(),
                        "If that was a mistake, undo it before the next compaction:",
                        List.of(RevertCommandLine.ofPrefix(place, found.prefix(),
                                RevisionPeriod.of(found.entry().revision()))), Topic.DELETED_KEYS));
    }

    /// Lists all commands together, so that they can be pasted at once.
    private static Optional<Verdict> missingLimits(List<MissingLimit> missing) {
        return missing.isEmpty() ? Optional.empty() : Optional.of(new Verdict(Verdict.Level.HEALTHY,
                missing.stream().map(one -> "warning: " + one.sentence())
                        .collect(Collectors.joining("\n")),
                MissingLimit.REMEDY,
                missing.stream().map(one -> one.limit().setCommand()).toList(), Topic.RATE_LIMITS));
    }

    private static Optional<Verdict> limits(ClusterLimits limits) {
        List<String> names = limits.entries().stream()
                .map(entry -> entry.limit().subject().toString()).distinct().toList();
        String more = names.size() > MAX_NAMED_LIMITS
                ? " and " + (names.size() - MAX_NAMED_LIMITS) + " more" : "";
        return names.isEmpty() ? Optional.empty() : Optional.of(new Verdict(Verdict.Level.HEALTHY,
                "Limited: " + names.stream().limit(MAX_NAMED_LIMITS)
                        .collect(Collectors.joining(", ")) + more + ".",
                "", List.of("limit list"), Topic.RATE_LIMITS));
    }
}
