package kv.client.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kv.api.KvException;
import kv.api.spi.client.ClientSession;
import kv.client.cluster.Verdict.Level;
import kv.client.metrics.Scrape;
import kv.net.WaitingThreads;

/// Whether each member has a leader, as far as it reports that without a login. A login needs a
/// quorum, so this is all that can be known about a cluster that has users and has lost its quorum.
/// Immutable.
///
/// @param findings one for each member that was asked, in their order
public record QuorumDiagnosis(List<Finding> findings) {

    private static final String HAS_LEADER_METRIC = "etcd_server_has_leader";

    /// Whether a member has a leader.
    public enum State {
        /// The member is the leader or knows one.
        HAS_LEADER,
        /// The member responds, but knows no leader.
        NO_LEADER,
        /// The member does not report its state.
        UNKNOWN
    }

    /// The state that one member has reported.
    ///
    /// @param member the member's name or endpoint
    /// @param text the state in words, with the reason if the state is unknown
    /// @param lag how far the member is behind, if it is a replica without a leader
    public record Finding(String member, State state, String text, Optional<ReplicaLag> lag) {

        Finding(String member, State state, String text) {
            this(member, state, text, Optional.empty());
        }

        /// Reads the state from the text of `/metrics`. Unlike `/health`, that page never waits for
        /// other members, and all versions of etcd say the same there.
        public static Finding of(String member, String metrics) {
            Scrape scrape = Scrape.of(metrics);
            OptionalDouble leader = scrape.value(HAS_LEADER_METRIC);
            if (leader.isEmpty()) {
                return new Finding(member, State.UNKNOWN, "its metrics do not say who leads");
            }
            return leader.getAsDouble() > 0 ? new Finding(member, State.HAS_LEADER, "has a leader")
                    : new Finding(member, State.NO_LEADER, "responds, but has no leader",
                            ReplicaLag.of(scrape));
        }
    }

    /// Asks all endpoints at once, and waits for them.
    ///
    /// @param limit the timeout for each endpoint
    public static QuorumDiagnosis read(ClientSession session, List<String> endpoints,
            Duration limit) {
        List<CompletableFuture<Finding>> asked = endpoints.stream().map(endpoint ->
                CompletableFuture
                        .supplyAsync(() -> ask(session, endpoint), WaitingThreads::start)
                        .completeOnTimeout(new Finding(endpoint, State.UNKNOWN, "does not respond"),
                                limit.toNanos(), TimeUnit.NANOSECONDS)).toList();
        return new QuorumDiagnosis(asked.stream().map(CompletableFuture::join).toList());
    }

    private static Finding ask(ClientSession session, String endpoint) {
        try {
            return Finding.of(endpoint, session.page(endpoint, "/metrics"));
        } catch (KvException failure) {
            return new Finding(endpoint, State.UNKNOWN,
                    failure.getMessage().replaceFirst("^\\S*/metrics:? ", ""));
        }
    }

    /// Explains why a login or another call has got no response.
    public Verdict verdict() {
        String silent = names(State.UNKNOWN);
        String others = (silent.isEmpty() ? "" : " Not reachable: " + silent + ".") + lags();
        String alone = names(State.NO_LEADER);
        if (!names(State.HAS_LEADER).isEmpty()) {
            return new Verdict(Level.CONCERN, "The cluster has a leader."
                    + (alone.isEmpty() ? "" : " Cut off from it: " + alone + ".") + others,
                    "Try again at " + names(State.HAS_LEADER) + ".", List.of(), Topic.MEMBER_DOWN);
        }
        if (alone.isEmpty()) {
            return new Verdict(Level.DOWN, "No member tells its state." + others,
                    "Check whether the members run or hang, and their logs.", List.of(),
                    Topic.MEMBER_DOWN);
        }
        return new Verdict(Level.DEGRADED,
                "There is no leader: logins, reads and writes need a quorum, and fail." + others,
                "Start the members that are down, until more than half of all run. " + Verdict.LOST,
                List.of(), Topic.LOST_QUORUM);
    }

    private String lags() {
        var text = new StringBuilder();
        for (Finding finding : findings) {
            finding.lag().ifPresent(lag -> text.append(' ').append(lag.sentence(finding.member())));
        }
        return text.toString();
    }

    private String names(State state) {
        return findings.stream().filter(finding -> finding.state() == state).map(Finding::member)
                .collect(Collectors.joining(", "));
    }
}
