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
import kv.server.join.JoinIntentFile.Intent;
import kv.server.join.JoinIntentFile.Step;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.schema.MemberRow;
import kv.transport.peer.JsonDocument;

/// Carries out `--join` and `--replica` during one start of a member. The starting thread calls the
/// methods in the order of their declaration, even without these flags; any thread may close.
public final class JoinCoordinator implements AutoCloseable {

    private static final Log LOG = Log.of(JoinCoordinator.class);

    private final ServerConfig config;
    private final JoinIntentFile intentFile;
    private final PeerPortClient peers;
    /// The client for the endpoints of `--join`; empty without that flag.
    private final Optional<MemberApi> cluster;
    private final JoinCapacityCheck limits;
    private final JoinClusterCheck clusterCheck;
    private final IncomingStreams streams = new IncomingStreams();
    private final JoinRetryLoop retryLoop = new JoinRetryLoop(Clock.SYSTEM);
    private final ReplicaLagProbe lagProbe = new ReplicaLagProbe(Clock.SYSTEM);
    /// Whether the member had no data at this start, and so had to be admitted to the cluster.
    private volatile boolean startedWithoutData;
    private volatile boolean wantsVote;
    /// Whether the member has passed [#checkCaughtUp].
    private volatile boolean passedCatchUpCheck;

    /// @param clients provides the client for the cluster; it is asked only if a call is needed
    /// @param dataBytes this member's memory for data
    public JoinCoordinator(ServerConfig config, FileAccess files, Network network,
            Supplier<ClientProvider> clients, long dataBytes) {
        this.config = config;
        intentFile = new JoinIntentFile(files,
                DataDirectory.joinIntent(config.member().dataDirectory()));
        peers = new PeerPortClient(network, 1_000 + config.timing().electionMs());
        limits = new JoinCapacityCheck(
                peers, dataBytes, config.limits().quotaBytes(), config.cluster().replica(),
                config.limits().watcherMemoryPercent());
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
        clusterCheck = new JoinClusterCheck(endpoints);
    }

    /// Whether a member without a log gets its cluster from [#admit].
    ///
    /// @throws RefusedStart if the flags would found a cluster in place of a join
    public boolean usesJoin() {
        ClusterState state = config.cluster().state();
        if (cluster.isPresent() && state == ClusterState.FORCED) {
            throw refusal("--force-new-cluster has no data to keep, and a member with --join never"
                    + " founds a cluster", "check --data-dir, or omit one of the two flags");
        }
        if (cluster.isEmpty() && state != ClusterState.EXISTING && intentFile.read().isPresent()) {
            throw refusal("this member has begun to join a cluster, and would now found another",
                    "give --join again, or delete " + intentFile.path());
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
        var admission = new JoinAdmission(self, cluster.orElseThrow(), peers, intentFile,
                Optional.of(new ReplacementCheck(peers, config.limits().maxLearners()))
                        .filter(check ->
                                config.cluster().discovery() instanceof Discovery.Join flags
                                && flags.replaces()), limits);
        ClusterBootstrap admitted =
                retryLoop.runUntilResult(admission::runRound, obstacle -> working.run());
        startedWithoutData = true;
        if (limits.replica()) {
            limits.warnIfSmallReplica(admitted.others());
        } else {
            limits.warnIfSmallest(admitted.others());
            LeaderSettings.of(config).warnIfDifferent(peers,
                    admitted.others().stream().filter(member -> !member.learner()).toList());
        }
        if (admitted.self().learner() && !limits.replica()
                && intentFile.read().filter(intent -> intent.step() == Step.ADD).isEmpty()) {
            LOG.warn("this member did not add itself, so it stays a learner",
                    "next-step", "promote it with `member promote` when it has caught up");
        }
        return admitted;
    }

    /// Writes the member's id into the join intent. Called when the log exists, and before the
    /// member answers its peers. A replica is never promoted, and so deletes the intent.
    public void bindIntent(RunningMember member) {
        intentFile.read().ifPresent(intent -> {
            var own = new Intent(Step.PROMOTE, member.clusterId(), member.memberId());
            boolean added = cluster.isPresent()
                    && intent.equals(new Intent(Step.ADD, member.clusterId(), 0));
            // A forced member keeps its ids, so the former cluster might still promote it.
            boolean forced = config.cluster().state() == ClusterState.FORCED;
            boolean kept = !limits.replica() && !forced && (added || intent.equals(own));
            if (kept) {
                intentFile.write(own);
            } else {
                intentFile.delete();
            }
            wantsVote = kept && cluster.isPresent();
        });
    }

    /// Returns the peer port's handlers for Raft traffic, which now record who reaches this member,
    /// plus the handler that serves [LeaderSettings] to joining members.
    public List<HttpHandler> peerHandlers(List<HttpHandler> links, long memberId) {
        String settings = LeaderSettings.of(config).localValues().toString();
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
        return others.isEmpty() || others.stream().anyMatch(streams::wasRequestedBy);
    }

    /// Whether the member is a learner that is going to have itself promoted. Any thread.
    public boolean wantsVote() {
        return wantsVote;
    }

    /// Registers the join's status and metrics, and starts the promotion in the background if the
    /// member has added itself. Called after the member has started.
    public void finish(RunningMember member, MetricRegistry metrics) {
        var report = new JoinReport(
                Clock.SYSTEM, this::wantsVote, () -> isReplica(member), lagProbe::lagSeconds);
        report.export(metrics);
        member.localCalls().add(LocalCall.forUsers(
                "join", (request, user) -> report.status(clusterCheck.otherClusterId())));
        member.ready().thenRun(report::onServing);
        if (limits.replica()) {
            member.ready().thenRun(() -> startLagProbe(member));
        }
        if (cluster.isPresent() && !startedWithoutData) {
            clusterCheck.start(member);
        }
        if (wantsVote) {
            var request = new LearnerPromotion(new RunningLearner(member, () -> passedCatchUpCheck),
                    cluster.orElseThrow(), peers, streams::wasRequestedBy);
            Thread.ofPlatform().name("kvd-join").daemon()
                    .start(() -> obtainPromotion(request, report));
        } else if (!member.votes()) {
            new LearnerWaitLog(config.cluster().advertisePeer(), streams::wasRequestedBy).watch(
                    Clock.SYSTEM,
                    () -> !retryLoop.isClosed() && !member.ready().isDone() && !member.votes(),
                    () -> RunningLearner.statusOf(member));
        }
    }

    /// A replica that has not replayed its log may be missing from its own member list.
    private boolean isReplica(RunningMember member) {
        return limits.replica() && (member.learner()
                || member.members().stream().noneMatch(row -> row.id() == member.memberId()));
    }

    private void startLagProbe(RunningMember member) {
        lagProbe.run(() -> member.learner() && member.hasLeader(), () -> member.probe(false));
    }

    /// Checks the memory of a future voter after its log replay. Only then does a new member know
    /// the size of the data.
    ///
    /// @throws RefusedStart if the member has too little memory
    public void checkCaughtUp(RunningMember member) {
        if (member.learner() && !limits.replica() && (startedWithoutData || wantsVote)) {
            limits.checkCaughtUp(member.members(), member.room().neededBytes());
        }
        passedCatchUpCheck = true;
    }

    private void obtainPromotion(LearnerPromotion request, JoinReport report) {
        try {
            retryLoop.runUntilResult(
                    () -> Optional.of(request).filter(JoinCoordinator::tryPromotion),
                    report::onObstacle);
            wantsVote = false;
            if (!retryLoop.isClosed()) { // the directory may no longer be locked
                intentFile.delete();
            }
            LOG.info("this member has joined the cluster as a voter");
        } catch (RuntimeException failure) {
            if (!retryLoop.isClosed()) {
                LOG.failure("the join has failed; the next start resumes it", failure);
            }
        } finally {
            cluster.ifPresent(MemberApi::close);
        }
    }

    /// Runs one round of the promotion. A refusal is only retried, because a running member must
    /// not stop over credentials that may be corrected meanwhile.
    private static boolean tryPromotion(LearnerPromotion request) {
        try {
            return request.runRound();
        } catch (RefusedStart refusal) {
            throw new JoinObstacle(refusal.reason(), refusal.nextStep().orElse(""));
        }
    }

    static RefusedStart refusal(String reason, String nextStep) {
        return RefusedStart.because("cannot join the cluster", reason).advise(nextStep);
    }

    @Override
    public void close() {
        retryLoop.close();
        lagProbe.close();
        clusterCheck.close();
        cluster.ifPresent(MemberApi::close);
    }
}
