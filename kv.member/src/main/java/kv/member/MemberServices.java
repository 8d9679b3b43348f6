package kv.member;

import java.security.SecureRandom;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.report.IntegrityReport;
import kv.api.service.AuthService;
import kv.api.service.ClusterService;
import kv.api.service.ElectionService;
import kv.api.service.HealthService;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.LockService;
import kv.api.service.MaintenanceService;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.member.call.AvailabilityCheck;
import kv.member.call.CallAuthorizer;
import kv.member.call.CallOrigin;
import kv.member.call.CallerIdentifier;
import kv.member.call.ClientVersionCounter;
import kv.member.call.FailedCallCounter;
import kv.member.call.RequestDurationMetrics;
import kv.member.call.ServiceGate;
import kv.member.call.SlowCallLog;
import kv.member.call.WatchSendMetrics;
import kv.member.call.audit.AuditRecorder;
import kv.member.call.limit.ClientLimits;
import kv.member.call.limit.LimitCalls;
import kv.member.call.local.LocalCall;
import kv.member.call.local.LocalCallHandler;
import kv.member.call.local.UserCall;
import kv.member.call.traffic.TrafficMeter;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.MemberPrograms;
import kv.member.cluster.peer.ApplyRulesAgreement;
import kv.member.cluster.peer.LeaderChangeWaits;
import kv.member.cluster.peer.MemberSurvey;
import kv.member.cluster.peer.RemoteCluster;
import kv.member.cluster.peer.VersionMonitor;
import kv.member.cluster.reconfiguration.LearnerProgress;
import kv.member.cluster.reconfiguration.PeerUrlSchemeCheck;
import kv.member.cluster.reconfiguration.Promotion;
import kv.member.cluster.reconfiguration.PromotionCounts;
import kv.member.cluster.reconfiguration.PromotionRoomCheck;
import kv.member.cluster.reconfiguration.Reconfiguration;
import kv.member.cluster.reconfiguration.ReconfigurationRules;
import kv.member.cluster.version.ApplyDeviation;
import kv.member.cluster.version.EtcdVersions;
import kv.member.cluster.version.MemberRoom;
import kv.member.cluster.version.ReportedProgram;
import kv.member.cluster.version.ReportedPrograms;
import kv.member.config.LimitConfig;
import kv.member.config.RootPasswordFile;
import kv.member.config.ServerConfig;
import kv.member.consensus.apply.OldestMemberCheck;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.ProposalCheck;
import kv.member.consensus.command.Proposer;
import kv.member.consensus.command.RequestIds;
import kv.member.loop.Clock;
import kv.member.loop.Wakeup;
import kv.member.offline.takeover.KeptVersion;
import kv.member.quota.QuotaMetrics;
import kv.member.quota.QuotasCall;
import kv.member.service.LeaderPriorities;
import kv.member.service.Leadership;
import kv.member.service.MemberCluster;
import kv.member.service.MemberHealth;
import kv.member.service.MemberWatch;
import kv.member.service.PrefixQuotaCheck;
import kv.member.service.PriorityStepDown;
import kv.member.service.Quota;
import kv.member.service.ReadLane;
import kv.member.service.ReadPool;
import kv.member.service.Reads;
import kv.member.service.ReplicatedKv;
import kv.member.service.ServiceContext;
import kv.member.service.auth.AuthBaseline;
import kv.member.service.auth.InitialAuth;
import kv.member.service.auth.LocalLogin;
import kv.member.service.auth.Logins;
import kv.member.service.auth.Passwords;
import kv.member.service.auth.ReplicatedAuth;
import kv.member.service.auth.TokenCallers;
import kv.member.service.auth.plugin.PluginCallerIdentifier;
import kv.member.service.auth.plugin.PluginCredentialChecker;
import kv.member.service.concurrency.MemberElection;
import kv.member.service.concurrency.MemberLock;
import kv.member.service.lease.LeaderRoutes;
import kv.member.service.lease.LeaseAdmission;
import kv.member.service.lease.LeaseRouting;
import kv.member.service.lease.LeaseTimes;
import kv.member.service.lease.ReplicatedLease;
import kv.member.service.lease.expiry.LeaderLeaseProposer;
import kv.member.service.lease.expiry.LeaseLoop;
import kv.member.service.maintenance.Defragmentation;
import kv.member.service.maintenance.MemberMaintenance;
import kv.member.service.maintenance.StateHashes;
import kv.member.service.maintenance.StatusReport;
import kv.member.storage.growth.DataCapacity;
import kv.member.storage.growth.DataGrowth;
import kv.member.storage.snapshot.SnapshotStreams;
import kv.net.FileThreads;
import kv.store.auth.AuthState;
import kv.store.file.DataDirectory;
import kv.store.memory.MemoryShare;
import kv.store.mvcc.MvccStore;
import kv.transport.peer.PeerLinks;

/// Creates the services of a member and connects them to its loops.
public final class MemberServices {

    /// A member with more committed entries to apply is not fit to lead.
    private static final long MAX_FIT_BACKLOG = 1_000;

    private final ServerConfig config;
    private final MemberEnvironment world;
    private final MemberState state;
    private final MemberLoops loops;
    private final long timeoutNs;
    private final MemberSurvey survey;
    private final DataGrowth growth;
    private final Quota quota;
    private final ServiceContext context;
    private final ServiceGate gate;
    private final VersionMonitor versions;
    private final LeaseLoop leases;
    private final LeaseRouting leaseRouting;
    private final SnapshotStreams snapshots;
    private final Leadership leadership;
    private final PriorityStepDown priorityStepDown;
    private final Promotion promotion;
    private final LocalCallHandler localCalls;
    private final Map<CallOrigin, Services> guarded = new EnumMap<>(CallOrigin.class);

    /// @param pool runs reads that may block
    /// @param leaseThread wakes the thread that runs the lease loop
    MemberServices(ServerConfig config, MemberEnvironment world, MemberState state,
            MemberLoops loops, ReadPool pool, Wakeup leaseThread) {
        this.config = config;
        this.world = world;
        this.state = state;
        this.loops = loops;
        timeoutNs = TimeUnit.MILLISECONDS.toNanos(config.timing().requestTimeoutMs());
        var kept = new KeptVersion(world.files(), config.member().dataDirectory(),
                EtcdVersions.NEWEST);
        survey = newSurvey(kept);
        growth = new DataGrowth(state.id(), config.member().name(), state.store(),
                !state.engines().durable(), world.memory(), world.metrics());
        survey.setResponseListener(this::onReports);
        context = newContext(pool);
        gate = newGate();
        var agreement = new ApplyRulesAgreement(
                survey, state.cluster(), this::features, kept::keepsFiles, context.proposer());
        versions = new VersionMonitor(
                survey, agreement, loops::leadingTerm, state.cluster(), context.proposer());
        leases = newLeases(leaseThread);
        var times = new LeaseTimes(
                context, leases, loops.apply()::run, loops.quarantine()::withholdsData);
        LeaderChangeWaits leaderChanges = newLeaderChanges();
        leaseRouting = new LeaseRouting(context, times, loops.raft(),
                new LeaderRoutes(world.network(), leaderChanges, world.clock()), world.clock(),
                timeoutNs);
        snapshots = new SnapshotStreams(loops.apply(), state.store(),
                (task, refusal) -> pool.run(ReadLane.SNAPSHOT, task, refusal),
                MemberMetrics.snapshots(world), loops.quarantine());
        leadership = newLeadership();
        priorityStepDown = new PriorityStepDown(leadership.priorities(), loops.raft()::tell,
                this::probeVoters, config.timing().electionMs());
        var reconfiguration = new Reconfiguration(context.proposer());
        ReconfigurationRules rules = reconfigurationRules();
        promotion = newPromotion(reconfiguration, rules, leaderChanges);
        Passwords passwords = newPasswords();
        var logins = new Logins(context, passwords, state.tokens());
        MemberWatch watch = watch();
        localCalls = newLocalCalls(logins, watch);
        quota = newQuota();
        state.store().quotas().addListener(new QuotaMetrics(world.metrics()));
        guard(Services.none()
                .with(KvService.class, kv())
                .with(WatchService.class, watch)
                .with(LeaseService.class, lease(times))
                .with(ClusterService.class, cluster(reconfiguration, rules))
                .with(MaintenanceService.class, maintenance())
                .with(AuthService.class, new ReplicatedAuth(context, passwords, logins, survey))
                .with(HealthService.class, new MemberHealth(loops.quarantine()::withholdsData)));
    }

    /// Adds locks and elections, which call the other services, and puts all behind the gate.
    private void guard(Services basic) {
        BooleanSupplier allClaim =
                () -> survey.allLastHadLevel(ReportedProgram.CLAIM_AT_TURN_LEVEL);
        Services all = basic
                .with(LockService.class, new MemberLock(gate.guard(basic, CallOrigin.LOCK),
                        context::checkPermissions, allClaim))
                .with(ElectionService.class, new MemberElection(
                        gate.guard(basic, CallOrigin.ELECTION), context::checkPermissions,
                        allClaim));
        guarded.put(CallOrigin.CLIENT, gate.guard(all, CallOrigin.CLIENT));
        guarded.put(CallOrigin.PROCESS, gate.guard(all, CallOrigin.PROCESS));
    }

    private ServiceContext newContext(ReadPool pool) {
        CallerIdentifier callers = newCallers();
        ProposalCheck check = growth.newProposalCheck(
                new OldestMemberCheck(survey, state.cluster(), state.alarms(), state.store()::view),
                state.proposalRegistry(), () -> state.alarms().raised(AlarmType.NOSPACE));
        var proposer = new Proposer(new RequestIds(state.id(), world.clock().unixMs()),
                state.proposalRegistry(), world.interceptor().proposals(loops.raft()::propose),
                world.clock(), callers, new Proposer.Limits(loops::backlog, loops::applyWaitNs,
                        config.limits().maxRequestBytes(), timeoutNs, check));
        return new ServiceContext(proposer, callers,
                new Reads(loops.raft(), loops.apply(), world.clock(), timeoutNs,
                        world.memory().plannedBytes(MemoryShare.REQUESTS)), pool,
                state.store()::view, state.cluster(), state.headers());
    }

    private Passwords newPasswords() {
        return new Passwords(context.pool().threads(ReadLane.PASSWORD), new SecureRandom(),
                config.auth().bcryptCost());
    }

    /// Puts [InitialAuth] between the member's publication and its readiness.
    ///
    /// @return the future for the publication to complete
    CompletableFuture<Void> initialAuth(
            RootPasswordFile file, Optional<AuthBaseline> restored, CompletableFuture<Void> ready) {
        world.metrics().gauge("kvd_auth_unexpectedly_off",
                "1 while authentication is off although --root-password-file is set.", Map.of(),
                () -> context.view().get().users().enabled() ? 0 : 1);
        InitialAuth.warnOfWhitespace(file);
        var auth = new InitialAuth(
                context, survey, loops::leadingTerm, newPasswords(), world.clock(), ready);
        var published = new CompletableFuture<Void>();
        published.thenRun(() -> auth.begin(file, restored)).exceptionally(failure -> {
            ready.completeExceptionally(failure.getCause());
            return null;
        });
        return published;
    }

    private CallerIdentifier newCallers() {
        Clock clock = world.clock();
        CallerIdentifier own = new TokenCallers(state.tokens(), state.store()::view,
                config.auth().byCertificate());
        Supplier<AuthState> users = () -> state.store().view().users();
        List<PluginCredentialChecker> plugins = world.authenticators().entrySet().stream()
                .map(plugin -> new PluginCredentialChecker(plugin.getKey(), plugin.getValue(),
                        user -> users.get().account(user).isPresent(), clock,
                        config.timing().requestTimeoutMs())).toList();
        return plugins.isEmpty()
                ? own : new PluginCallerIdentifier(plugins, own, state.tokens(), users, clock);
    }

    private ServiceGate newGate() {
        Clock clock = world.clock();
        long slowNs = config.process().slowRequestNs();
        int loopCount = world.memory().plan().eventLoopCount(config.limits().maxEventLoops());
        return new ServiceGate(clock,
                new CallAuthorizer(context.callers(), context.view(), context.reads()),
                new ClientVersionCounter(world.metrics()),
                newAvailability(),
                new ClientLimits(clock, () -> context.view().get().users()),
                new AuditRecorder(config.member().name(), config.process().audit().writes(),
                        config.process().audit().maxBytes(), clock, world.metrics()),
                new RequestDurationMetrics(world.metrics()), new FailedCallCounter(world.metrics()),
                new SlowCallLog(clock, slowNs), new WatchSendMetrics(world.metrics()),
                new TrafficMeter(clock, loopCount, slowNs),
                world.traces());
    }

    private AvailabilityCheck newAvailability() {
        return new AvailabilityCheck(
                () -> !config.cluster().replica()
                        && state.cluster().membership().isLearner(state.id()),
                () -> loops.reportedView().hasLeader(), loops.quarantine()::withholdsData,
                TimeUnit.MILLISECONDS.toNanos(config.timing().electionMs()));
    }

    private LocalCallHandler newLocalCalls(Logins logins, MemberWatch watch) {
        var calls = new LocalCallHandler(state.id(),
                new LocalLogin(gate.authorizer(), logins, gate.limits()),
                gate.audit()::recordChange, FileThreads.parallel("kvd-local-call"));
        gate.traffic().registerMetrics(world.metrics());
        gate.limits().registerMetrics(world.metrics());
        calls.add(LocalCall.members(state.cluster()::possibleMembers));
        var learners = new LearnerProgress(loops.raft()::tell,
                id -> loops.peers().links().activeSinceNs(id) != PeerLinks.NEVER);
        calls.add(LocalCall.forUsers("learners", (request, user) -> learners.report()));
        calls.add(LocalCall.forRoot("clients",
                (request, user) -> gate.traffic().clientsReport(watch.count())));
        calls.add(
                LocalCall.forRoot("slow", (request, user) -> gate.traffic().slowRequestsReport()));
        calls.add(LocalCall.forRoot("user", new UserCall(() -> context.view().get().users())));
        calls.add(LocalCall.forRoot("quotas", new QuotasCall(state.store())));
        new LimitCalls(world.files(),
                DataDirectory.clientLimits(config.member().dataDirectory()), gate.limits())
                .calls().forEach(calls::add);
        return calls;
    }

    private Quota newQuota() {
        long configured = config.limits().quotaBytes();
        Quota made = new Quota(configured == 0 ? LimitConfig.DEFAULT_QUOTA_BYTES : configured,
                new Quota.Usage(() -> loops.engine().sizes().inUseBytes(),
                        () -> state.store().tombstones()
                                .storedBytes(loops.engine().releasedRevision()),
                        room()::isOverfull),
                state.alarms(), context.proposer(), state.id(), this::votes);
        boolean logGrantsVote = state.recoveredLog().grantsVote();
        state.alarms().onGrowth(costBytes -> {
            // A voter looks like a learner until it has replayed its promotion.
            if (!logGrantsVote || !growth.isReplaying()) {
                stopLearnerIfOverfull();
            }
            if (growth.isReplayAndCompactionDone()) {
                made.applied(costBytes);
            }
        });
        return made;
    }

    private boolean votes() {
        return state.cluster().membership().isVoter(state.id());
    }

    /// Ends kvd-apply at once, because a replay would fill the rest of the heap during a slower
    /// stop. A new replica is not listed until it has applied its own addition.
    private void stopLearnerIfOverfull() {
        boolean learner = config.cluster().replica()
                ? !votes() : state.cluster().membership().isLearner(state.id());
        if (learner && !state.store().compacting() && room().isOverfull()) {
            throw room().learnerStop();
        }
    }

    /// See [RunningMember#withholdsHash()]. Before its replay, a member may not know all voters.
    boolean withholdsHash() {
        return !votes()
                && (growth.isReplaying() || survey.programMix() != MemberPrograms.KVD_ALONE);
    }

    /// A start waits for the responses, so they have less time than those to other requests.
    private MemberSurvey newSurvey(KeptVersion own) {
        RemoteCluster remote = new RemoteCluster(
                world.network(), 1_000 + config.timing().electionMs());
        return new MemberSurvey(state.id(), own, state.cluster()::membership,
                remote::program, loops.peers().links()::activeSinceNs);
    }

    private Set<ApplyDeviation.Feature> features() {
        return Stream.of(ApplyDeviation.Feature.values()).filter(feature -> switch (feature) {
            case USERS -> context.view().get().users().enabled();
            case NOSPACE -> state.alarms().raised(AlarmType.NOSPACE);
        }).collect(Collectors.toSet());
    }

    private LeaseLoop newLeases(Wakeup thread) {
        LeaseLoop loop = new LeaseLoop(state.store().lessor(),
                new LeaderLeaseProposer(context.proposer(), survey::programMix, gate.audit(),
                        loops.raft().state(), loops.apply(), state.store()::view),
                LeaseLoop.Timing.from(world.clock(),
                        TimeUnit.MILLISECONDS.toNanos(config.timing().electionMs())),
                MemberMetrics.grantedSeconds(world.metrics())::observe, thread);
        state.store().lessor().listen(loop);
        loops.onAppend(loop::appended);
        return loop;
    }

    private ReconfigurationRules reconfigurationRules() {
        PeerLinks links = loops.peers().links();
        return new ReconfigurationRules(state.id(),
                id -> links.activeSinceNs(id) != PeerLinks.NEVER && world.clock().nowNs()
                        - links.activeSinceNs(id) > ReconfigurationRules.HEALTHY_NS,
                id -> links.activeSinceNs(id) != PeerLinks.NEVER);
    }

    private void onReports(ReportedPrograms all) {
        room().update(state.cluster().membership().members(), all);
        leadership.priorities().onReports();
    }

    private Leadership newLeadership() {
        var priorities = new LeaderPriorities(state.id(), config.timing().leaderPriority(),
                () -> !growth.isReplaying() && loops.backlog() <= MAX_FIT_BACKLOG
                        && !loops.quarantine().isContradicted(),
                survey::preferences, survey::unreachedIds);
        loops.raft().setSuccessorRank(priorities::rank);
        return new Leadership(loops.raft(), state.cluster()::membership,
                loops.peers().links(), world.clock(), config.timing(), priorities);
    }

    /// Asks for new reports, and appends a listing of the alarms, which changes nothing.
    private void probeVoters(long term) {
        survey.ask();
        try {
            context.proposer().proposeAsLeader(term, Runnable::run,
                    InternalRaftRequest.newBuilder().setAlarm(AlarmRequest.getDefaultInstance()),
                    PendingProposal.Waiter.NONE);
        } catch (KvException busy) {
            // The writes that keep this member busy serve as the probe.
        }
    }

    private LeaderChangeWaits newLeaderChanges() {
        var changes = new LeaderChangeWaits(loops.raft()::view, world.clock());
        loops.raft().setNewLeaderListener(() -> {
            changes.onNewLeader();
            if (config.timing().leaderPriority().isPresent() && loops.raft().view().leads()) {
                survey.ask(); // an operator may stop the former leader right after move-leader
            }
        });
        return changes;
    }

    private Promotion newPromotion(Reconfiguration reconfiguration, ReconfigurationRules rules,
            LeaderChangeWaits leaderChanges) {
        RemoteCluster remote = new RemoteCluster(
                world.network(), config.timing().requestTimeoutMs());
        var roomCheck = new PromotionRoomCheck(state.id(), state.cluster()::membership,
                () -> new MemberRoom(room().localCapacity(), quota.room()), survey);
        return new Promotion(loops.raft(), state.cluster()::membership, reconfiguration,
                new Promotion.Forwarding(remote, leaderChanges, context.reads()::catchUp),
                new Promotion.Checks(roomCheck, config.cluster().strictReconfigCheck()
                        ? rules::checkPromote : membership -> { }),
                new PromotionCounts(world.metrics()));
    }

    private ReplicatedKv kv() {
        LimitConfig limits = config.limits();
        return new ReplicatedKv(context, new ReplicatedKv.Limits(limits.maxTxnOps(),
                limits.maxRequestBytes(), quota, new PrefixQuotaCheck(context,
                        state.store().quotas(), state.proposalRegistry().admission()),
                state.meters()));
    }

    private MemberWatch watch() {
        return new MemberWatch(state.store().watch(), context,
                world.clock(), MemberWatch.limits(
                        config.limits().maxRequestBytes(),
                        config.timing().watchProgressNs(), world.memory()),
                config.timing().watchProgressToAll());
    }

    private ReplicatedLease lease(LeaseTimes times) {
        var admission = new LeaseAdmission(state.store().lessor(), world.memory().leaseHoldings(),
                room()::clusterCapacity, () -> state.cluster().membership().members().size());
        return new ReplicatedLease(context, quota, admission, leaseRouting, times);
    }

    private MemberCluster cluster(Reconfiguration reconfiguration, ReconfigurationRules rules) {
        return new MemberCluster(context, reconfiguration, promotion, new MemberCluster.Rules(
                config.cluster().strictReconfigCheck(), rules,
                new LearnerLimit(config.limits().maxLearners()),
                new PeerUrlSchemeCheck(world.network()::dials, survey::programMix,
                        survey::mayHaveEtcdBefore),
                world.clock()));
    }

    private MemberMaintenance maintenance() {
        MvccStore store = state.store();
        return new MemberMaintenance(context,
                new StatusReport(context, loops.raft(), loops::reportedView, loops.engine(),
                        state.alarms(), quota.quotaBytes(), this::faults),
                leadership, snapshots,
                new StateHashes(context, loops.apply(), store, MemberMetrics.hashes(world),
                        MemberMetrics.keyHashes(world)),
                new Defragmentation(context, loops.apply(), store, loops.engine()));
    }

    private List<String> faults() {
        return Stream.concat(room().putRefusal().stream(), loops.quarantine().withholdsData()
                ? Stream.of(IntegrityReport.DATA_WITHHELD) : Stream.empty()).toList();
    }

    /// All services, behind the gate.
    ///
    /// @param origin [CallOrigin#CLIENT] or [CallOrigin#PROCESS]
    public Services guarded(CallOrigin origin) {
        return guarded.get(origin);
    }

    /// The loop that counts the remaining time of leases. It needs a thread of its own.
    public LeaseLoop leases() {
        return leases;
    }

    /// The handler of lease requests from other members.
    public LeaseRouting leaseRouting() {
        return leaseRouting;
    }

    /// The object that promotes learners to voters.
    public Promotion promotion() {
        return promotion;
    }

    /// The task that sends snapshots to clients. It runs on the thread of the engine.
    public SnapshotStreams snapshots() {
        return snapshots;
    }

    /// The objects that all services use.
    public ServiceContext context() {
        return context;
    }

    ServiceGate gate() {
        return gate;
    }

    LocalCallHandler localCalls() {
        return localCalls;
    }

    /// How far the stored data may grow.
    public DataCapacity room() {
        return growth.capacity();
    }

    /// The quota that this member reports. While it is behind with a compaction, it tells only its
    /// limit, or the leader would compact again for history that is already removed.
    ReportedProgram.Capacity reportedQuota() {
        return growth.isReplaying() || state.store().compacting()
                ? new ReportedProgram.Capacity(quota.quotaBytes(), 0) : quota.room();
    }

    Quota quota() {
        return quota;
    }

    DataGrowth growth() {
        return growth;
    }

    VersionMonitor versions() {
        return versions;
    }

    /// The transfers to members of higher priority.
    public PriorityStepDown priorityStepDown() {
        return priorityStepDown;
    }

    /// The transfers for an operator and before a stop.
    public Leadership leadership() {
        return leadership;
    }
}
