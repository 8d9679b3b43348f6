package kv.client.advice;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import kv.api.report.PeerUrlReport;
import kv.client.advice.Advice.Level;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;
import kv.client.cluster.Promotions;
import kv.client.cluster.Topic;
import kv.client.cluster.Verdict;

/// Rules about members, their network and their clients. Stateless.
final class ClusterRules {

    private static final double HOUR_S = 3_600;
    /// The default of `--heartbeat-interval`, which should not be less than a round trip.
    private static final double HEARTBEAT_S = 0.1;
    private static final String TRIP = "etcd_network_peer_round_trip_time_seconds";
    /// The number of probes without which their mean says little.
    private static final double ENOUGH = 20;

    private ClusterRules() {
    }

    /// Everything that the verdict about the cluster is based on: failed members, alarms, space,
    /// versions.
    static Stream<Advice> faults(Evidence evidence) {
        Stream<Verdict> faults = Stream.concat(
                Verdict.faults(evidence.view()).stream(), evidence.findings().faults().stream());
        return faults.map(fault -> Advice.of(
                fault.level() == Verdict.Level.CONCERN ? Level.WARNING : Level.PROBLEM, fault));
    }

    static Stream<Advice> storedPeerUrls(Evidence evidence) {
        return evidence.view().members().stream().flatMap(member ->
                Stream.ofNullable(evidence.findings().peerUrls().get(member.id()))
                        .filter(PeerUrlReport::differs).map(urls -> new Advice(Level.WARNING,
                                "For " + member.shownName() + ", " + urls.difference() + ".",
                                "Other members dial the stored one, so a join may fail. Correct"
                                        + " the flag, or store its value:",
                                List.of(urls.updateCommand(member.id())), Topic.MEMBERSHIP)));
    }

    static Stream<Advice> evenVoters(Evidence evidence) {
        long voters = evidence.view().voters();
        if (voters == 0 || voters % 2 != 0 || !Promotions.awaited(evidence.view()).isEmpty()) {
            return Stream.empty();
        }
        return Stream.of(Advice.of(Level.TIP,
                "The cluster has " + voters + " voting members, which tolerate no more failures"
                        + " than " + (voters - 1) + ".",
                "Add a member, or remove one.", Topic.MEMBERSHIP));
    }

    static Stream<Advice> singleMember(Evidence evidence) {
        boolean others = evidence.view().members().stream().anyMatch(SecurityRules::isPublic);
        return evidence.view().voters() != 1 || !others ? Stream.empty() : Stream.of(Advice.of(
                Level.TIP,
                "The cluster has one voting member: if its machine fails, nothing works.",
                "Add two members.", Topic.MEMBERSHIP));
    }

    /// The other learners that wait are among the faults.
    static Stream<Advice> waitingLearners(Evidence evidence) {
        return Promotions.awaited(evidence.view()).stream()
                .filter(learner -> learner.level() == Verdict.Level.HEALTHY)
                .map(learner -> Advice.of(Level.WARNING, learner));
    }

    static Stream<Advice> leaderChanges(Evidence evidence) {
        return evidence.each((member, metrics) -> {
            double changes = metrics.value("etcd_server_leader_changes_seen_total").orElse(0);
            double hours = evidence.upSeconds(metrics).orElse(0) / HOUR_S;
            return changes < 5 || changes < hours ? Optional.empty() : Optional.of(Advice.of(
                    Level.WARNING, member.shownName() + " has seen " + Math.round(changes)
                            + " leader changes in " + Text.duration(hours * HOUR_S) + ".",
                    "Look for slow disks, a busy CPU or a slow network, or raise"
                            + " --election-timeout.", Topic.ELECTIONS));
        });
    }

    static Stream<Advice> slowNetwork(Evidence evidence) {
        return evidence.each((member, metrics) -> {
            Map<String, Double> probes = metrics.by("To", TRIP + "_count", unused -> true);
            Map<String, Double> seconds = metrics.by("To", TRIP + "_sum", unused -> true);
            return probes.keySet().stream().filter(peer -> probes.get(peer) >= ENOUGH
                    && seconds.get(peer) / probes.get(peer) > HEARTBEAT_S).findFirst().map(peer ->
                    Advice.of(Level.WARNING, "A round trip from " + member.shownName() + " to "
                            + name(evidence.view(), peer) + " takes "
                            + Text.millis(seconds.get(peer) / probes.get(peer)) + ".",
                            "Set --heartbeat-interval to at least that time, and --election-timeout"
                                    + " to ten times as much.", Topic.ELECTIONS));
        });
    }

    private static String name(ClusterView view, String hexId) {
        return view.members().stream().filter(member -> member.hexId().equals(hexId)).findFirst()
                .map(MemberView::shownName).orElse(hexId);
    }

    static Stream<Advice> slowWatchers(Evidence evidence) {
        return evidence.each((member, metrics) -> {
            double slow = metrics.value("etcd_debugging_mvcc_slow_watcher_total").orElse(0);
            return slow < 1 ? Optional.empty() : Optional.of(Advice.of(Level.TIP,
                    Math.round(slow) + (slow == 1 ? " watcher" : " watchers") + " of "
                            + member.shownName() + (slow == 1 ? " gets" : " get") + " events late.",
                    "Their clients read slower than the keys change: watch fewer keys, or let the"
                            + " clients process events in the background.", Topic.SLOW_WATCHERS));
        });
    }

    /// The caller's own connections are already open, so its calls do not show this.
    static Stream<Advice> fullPorts(Evidence evidence) {
        return evidence.each((member, metrics) ->
                metrics.value("kvd_network_listener_full").orElse(0) == 0 ? Optional.empty()
                        : Optional.of(Advice.of(Level.PROBLEM, "A port of " + member.shownName()
                                + " is full, so new connections wait or are closed.",
                                "Stop the client that holds them. The member's log names the"
                                        + " limit, or the address with the most connections.",
                                Topic.CONNECTIONS)));
    }

    static Stream<Advice> openFiles(Evidence evidence) {
        return evidence.each((member, metrics) -> {
            OptionalDouble open = metrics.value("process_open_fds");
            OptionalDouble most = metrics.value("process_max_fds");
            return open.isEmpty() || most.isEmpty() || open.getAsDouble() < 0.8 * most.getAsDouble()
                    ? Optional.empty() : Optional.of(Advice.of(Level.WARNING,
                            member.shownName() + " has " + Math.round(open.getAsDouble())
                                    + " open files and connections of "
                                    + Math.round(most.getAsDouble()) + " that it may have.",
                            "Raise the limit of open files (ulimit -n, or LimitNOFILE of the"
                                    + " service).", Topic.CONNECTIONS));
        });
    }
}
