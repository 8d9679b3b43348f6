package kv.server.join;

import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.RunningMember;
import kv.member.call.local.LocalCall;
import kv.member.cluster.ClusterBootstrap;
import kv.member.cluster.peer.Network;
import kv.member.config.ClusterState;
import kv.member.config.Discovery;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.server.join.IntentFile.Intent;
import kv.server.join.IntentFile.Step;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.schema.MemberRow;
import kv.transport.peer.JsonDocument;

/// Carries out `--join` and `--replica` during one start of a member. The starting thread calls the
/// methods in the order of their declaration, even without these flags; any thread may close.
public final class Join implements AutoCloseable {

    private static final Log LOG = Log.of(Join.class);

    private final ServerConfig config;
    private final IntentFile file;
    private final PeerPorts peers;
    /// The client for the endpoints of `--join`; empty without that flag.
    private final Optional<MemberApi> cluster;
    private final SharedLimits limits;
    private final ClusterComparison comparison;
    private final IncomingStreams streams = new IncomingStreams();
    private final Rounds rounds = new Rounds(Clock.SYSTEM);
    /// Whether the member had no data when this start began.
    private volatile boolean fresh;
    private volatile boolean wantsVote;
    /// Whether the member has passed [#checkCaughtUp].
    private volatile boolean checked;

    /// @param clients provides the client for the cluster; it is asked only if a call is needed
    /// @param dataBytes this member's memory for data
    public Join(ServerConfig config, FileAccess files, Network network,
            Supplier<ClientProvider> clients, long dataBytes) {
        this.config = config;
        file = new IntentFile(files, DataDirectory.joinIntent(config.member().dataDirectory()));
        peers = new PeerPorts(network, 1_000 + config.timing().electionMs());
        limits = new SharedLimits(
                peers, dataBytes, config.limits().quotaBytes(), config.cluster().replica());
        Duration timeout = Duration.ofMillis(config.timing().requestTimeoutMs());
        Map<String, MemberApi> endpoints = new HashMap<>();
        if (config.cluster().discovery() instanceof Discovery.Join flags) {
            cluster = Optional.of(new RemoteMemberApi(flags, clients, timeout));
            flags.endpoints().forEach(url -> endpoints.put(url.toString(), new RemoteMemberApi(
                    new Discovery.Join(List.of(url), flags.tls(), flags.user(),
                            flags.passwordFile(), false), clients, timeout)));
        } else {
            cluster = Optional.empty();
        }
        comparison = new ClusterComparison(endpoints);
    }

    /// Whether a member without a log gets its cluster from [#admit].
    ///
    /// @throws RefusedStart if the flags would found a cluster in place of a join
    public boolean admits() {
        ClusterState state = config.cluster().state();
        if (cluster.isPresent() && state == ClusterState.FORCED) {
            throw refused("--force-new-cluster has no data to keep, and a member with --join never"
                    + " founds a cluster", "check --data-dir, or omit one of the two flags");
        }
        if (cluster.isEmpty() && state != ClusterState.EXISTING && file.read().isPresent()) {
            throw refused("this member has begun to join a cluster, and would now found another",
                    "give --join again, or delete " + file.path());
        }
        return cluster.isPresent();
    }

    /// Waits until the cluster has an entry for this member. The data directory must be locked.
    ///
    /// @param working called from time to time meanwhile
    /// @throws RefusedStart if waiting cannot help
    public ClusterBootstrap admit(Runnable working) {
        var self = new MemberRow(0, config.cluster().advertisePeer().stream().map(URI::toString)
                .toList(), true, config.member().name(), List.of());
        var admission = new Admission(self, cluster.orElseThrow(), peers, file,
                Optional.of(new Replacement(peers, config.limits().maxLearners()))
                        .filter(_ -> config.cluster().discovery() instanceof Discovery.Join flags
                                && flags.replaces()), limits);
        ClusterBootstrap admitted = rounds.until(admission::round, _ -> working.run());
        fresh = true;
        if (!limits.replica()) {
            limits.warnIfSmallest(admitted.others());
            LeaderSettings.of(config).warnIfDifferent(peers,
                    admitted.others().stream().filter(member -> !member.learner()).toList());
        }
        if (admitted.self().learner() && !limits.replica()
                && file.read().filter(intent -> intent.step() == Step.ADD).isEmpty()) {
            LOG.warn("this member did not add itself, so it stays a learner",
                    "next-step", "promote it with `member promote` when it has caught up");
        }
        return admitted;
    }

    /// Checks the memory of a replica at each start, before the member answers its peers.
    ///
    /// @param members the cluster as the member knows it
    /// @throws RefusedStart if the replica has too little memory
    public void checkReplica(long id, List<MemberRow> members) {
        if (members.stream().anyMatch(member -> member.id() == id && member.learner())) {
            limits.checkRestart(members);
        }
    }

    /// Writes the member's id into the join intent. Called when the log exists, and before the
    /// member answers its peers. A replica is never promoted, and so deletes the intent.
    public void claim(RunningMember member) {
        file.read().ifPresent(intent -> {
            var own = new Intent(Step.PROMOTE, member.clusterId(), member.memberId());
            boolean added = cluster.isPresent()
                    && intent.equals(new Intent(Step.ADD, member.clusterId(), 0));
            // A forced member keeps its ids, so the former cluster might still promote it.
            boolean forced = config.cluster().state() == ClusterState.FORCED;
            boolean kept = !limits.replica() && !forced && (added || intent.equals(own));
            if (kept) {
                file.write(own);
            } else {
                file.delete();
            }
            wantsVote = kept && cluster.isPresent();
        });
    }

    /// Returns the peer port's handlers for Raft traffic, which now record who reaches this member,
    /// plus the handler that serves [LeaderSettings] to joining members.
    public List<HttpHandler> peerHandlers(List<HttpHandler> links, long memberId) {
        String settings = LeaderSettings.of(config).own().toString();
        return Stream.concat(
                links.stream().map(link -> streams.watch(link, memberId)),
                Stream.of(JsonDocument.at(LeaderSettings.PATH, () -> settings))).toList();
    }

    /// Whether another voter has reached this member since its start, or no other voter exists. Any
    /// thread.
    public boolean isReached(RunningMember member) {
        List<Long> others = member.members().stream()
                .filter(row -> !row.learner() && row.id() != member.memberId())
                .map(row -> row.id()).toList();
        return others.isEmpty() || others.stream().anyMatch(streams::requestedBy);
    }

    /// Whether [#checkCaughtUp] may refuse the member. Any thread.
    public boolean mayRefuse() {
        return fresh || wantsVote || limits.replica();
    }

    /// Whether the member is a learner that is going to have itself promoted. Any thread.
    public boolean wantsVote() {
        return wantsVote;
    }

    /// Registers the join's status and metrics, and starts the promotion in the background if the
    /// member has added itself. Called after the member has started.
    public void finish(RunningMember member, MetricRegistry metrics) {
        var report = new JoinReport(
                Clock.SYSTEM, this::wantsVote, () -> limits.replica() && member.learner());
        report.export(metrics);
        member.localCalls().add(LocalCall.forUsers(
                "join", (_, _) -> report.status(comparison.otherCluster())));
        member.ready().thenRun(report::serves);
        if (cluster.isPresent() && !fresh) {
            comparison.start(member);
        }
        if (wantsVote) {
            var request = new VoteRequest(new RunningLearner(member, () -> checked),
                    cluster.orElseThrow(), peers, streams::requestedBy);
            Thread.ofPlatform().name("kvd-join").daemon().start(() -> obtainVote(request, report));
        }
    }

    /// Checks the memory of a new member or a replica after its log replay. Only then does a new
    /// member know the size of the data, and a replica's engine may have been missing the member
    /// list before.
    ///
    /// @throws RefusedStart if the member has too little memory
    public void checkCaughtUp(RunningMember member) {
        if (member.learner() && (fresh || wantsVote)) {
            limits.checkCaughtUp(member.members(), member.room().neededBytes());
        } else {
            checkReplica(member.memberId(), member.members());
        }
        checked = true;
    }

    private void obtainVote(VoteRequest request, JoinReport report) {
        try {
            rounds.until(() -> Optional.of(request).filter(Join::granted), report::waits);
            wantsVote = false;
            if (!rounds.closed()) { // the directory may no longer be locked
                file.delete();
            }
            LOG.info("this member has joined the cluster as a voter");
        } catch (RuntimeException failure) {
            if (!rounds.closed()) {
                LOG.failure("the join has failed; the next start resumes it", failure);
            }
        } finally {
            cluster.ifPresent(MemberApi::close);
        }
    }

    /// Runs one round of the promotion. A refusal is only retried, because a running member must
    /// not stop over credentials that may be corrected meanwhile.
    private static boolean granted(VoteRequest request) {
        try {
            return request.round();
        } catch (RefusedStart refusal) {
            throw new Obstacle(refusal.reason(), refusal.nextStep().orElse(""));
        }
    }

    static RefusedStart refused(String reason, String nextStep) {
        return RefusedStart.because("cannot join the cluster", reason).advise(nextStep);
    }

    @Override
    public void close() {
        rounds.close();
        comparison.close();
        cluster.ifPresent(MemberApi::close);
    }
}
