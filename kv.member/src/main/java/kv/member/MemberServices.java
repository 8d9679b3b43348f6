package kv.member;

import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.method.Dispatcher;
import kv.api.pb.etcdserverpb.AlarmType;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.service.AuthService;
import kv.api.service.CallGate;
import kv.api.service.ClusterService;
import kv.api.service.ElectionService;
import kv.api.service.HealthService;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.LockService;
import kv.api.service.MaintenanceService;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.member.apply.OldestMemberCheck;
import kv.member.audit.Audit;
import kv.member.auth.AccessGate;
import kv.member.auth.Logins;
import kv.member.auth.Passwords;
import kv.member.auth.ReplicatedAuth;
import kv.member.auth.TokenCallers;
import kv.member.auth.plugin.PluginCallers;
import kv.member.auth.plugin.PluginChecks;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.MemberPrograms;
import kv.member.cluster.reconfiguration.Promotion;
import kv.member.cluster.reconfiguration.PromotionCounts;
import kv.member.cluster.reconfiguration.Reconfiguration;
import kv.member.cluster.reconfiguration.ReconfigurationRules;
import kv.member.cluster.reconfiguration.SchemeRule;
import kv.member.command.Callers;
import kv.member.command.PendingProposal;
import kv.member.command.Proposer;
import kv.member.command.RequestIds;
import kv.member.config.LimitConfig;
import kv.member.config.Version;
import kv.member.growth.DataRoom;
import kv.member.lease.LeaderGate;
import kv.member.lease.LeaseLoop;
import kv.member.loop.Clock;
import kv.member.loop.Wakeup;
import kv.member.peer.MemberSurvey;
import kv.member.peer.RemoteCluster;
import kv.member.peer.RuleAgreement;
import kv.member.peer.VersionMonitor;
import kv.member.service.CountedGate;
import kv.member.service.Leadership;
import kv.member.service.MemberCluster;
import kv.member.service.MemberGate;
import kv.member.service.MemberHealth;
import kv.member.service.MemberWatch;
import kv.member.service.Quota;
import kv.member.service.ReadLane;
import kv.member.service.ReadPool;
import kv.member.service.Reads;
import kv.member.service.ReplicatedKv;
import kv.member.service.ServiceContext;
import kv.member.service.concurrency.MemberElection;
import kv.member.service.concurrency.MemberLock;
import kv.member.service.lease.LeaseRouting;
import kv.member.service.lease.LeaseTimes;
import kv.member.service.lease.ReplicatedLease;
import kv.member.service.maintenance.Defragmentation;
import kv.member.service.maintenance.MemberMaintenance;
import kv.member.service.maintenance.StateHashes;
import kv.member.service.maintenance.StatusReport;
import kv.member.snapshot.SnapshotStreams;
import kv.member.storage.takeover.KeptVersion;
import kv.member.version.Deviation;
import kv.store.auth.AuthState;
import kv.store.mvcc.MvccStore;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.PeerVersion;

/// Creates the services of a member and connects them to its loops.
public final class MemberServices {

    /// Proposes the changes of leases, such as the revocation of an expired one, for the lease
    /// loop.
    private record LeaseGate(Proposer proposer, Supplier<MemberPrograms> members, Audit audit)
            implements LeaderGate {

        @Override
        public void propose(long term, Executor loop, InternalRaftRequest.Builder command,
                PendingProposal.Waiter waiter) {
            proposer.proposeAsLeader(term, loop, command, command.hasLeaseRevoke()
                    ? audit.expiry(command.getLeaseRevoke(), waiter) : waiter);
        }

        @Override
        public MemberPrograms programs() {
            return members.get();
        }
    }

    private static final PeerVersion OWN_VERSION =
            PeerVersion.parse(Version.ETCD).orElseThrow();

    private final OpenedMember member;
    private final ServiceContext context;
    private final MemberGate gate;
    private final DataRoom room;
    private final VersionMonitor versions;
    private final LeaseLoop leases;
    private final LeaseRouting leaseRouting;
    private final SnapshotStreams snapshots;
    private final Leadership leadership;
    private final MemberTracking tracking;
    private final Promotion promotion;
    private final Services unchecked;

    /// @param pool runs reads that may block
    /// @param leaseThread wakes the thread that runs the lease loop
    MemberServices(OpenedMember member, ReadPool pool, Wakeup leaseThread) {
        this.member = member;
        KeptVersion kept = new KeptVersion(
                member.world().files(), member.config().member().dataDirectory(), OWN_VERSION);
        MemberSurvey survey = newSurvey(kept);
        MemberGrowth growth = new MemberGrowth(member, survey);
        room = growth.room();
        context = newContext(pool, survey, growth);
        gate = newGate();
        Quota quota = newQuota();
        versions = newVersions(survey, kept);
        Audit audit = new Audit(member.config().member().name(),
                member.config().process().audit().writes(),
                member.config().process().audit().maxBytes(), member.world().clock(),
                member.world().metrics());
        leases = newLeases(leaseThread, audit);
        LeaseTimes times = new LeaseTimes(context, leases);
        leaseRouting = new LeaseRouting(context, times, member.loops().raft(),
                member.world().network(), member.world().clock(), member.requestTimeoutNs());
        snapshots = new SnapshotStreams(member.loops().apply(), member.state().store(),
                (task, refusal) -> pool.run(task, refusal::accept),
                new MemberTimes(member.world()).snapshots());
        leadership = new Leadership(member.loops().raft(), context.cluster()::membership,
                member.loops().peers().links(), member.world().clock(), member.config().timing());
        var reconfiguration = new Reconfiguration(context.proposer(), member.loops().raft()::tell);
        ReconfigurationRules rules = reconfigurationRules();
        promotion = newPromotion(reconfiguration, rules);
        Passwords passwords = new Passwords(context.pool().threads(ReadLane.PASSWORD),
                new SecureRandom(), member.config().auth().bcryptCost());
        Logins logins = new Logins(context, passwords, member.state().tokens());
        MemberWatch watch = watch();
        tracking = new MemberTracking(member, context, logins, watch, audit);
        Services basic = Services.none()
                .with(KvService.class, kv(quota))
                .with(WatchService.class, watch)
                .with(LeaseService.class, new ReplicatedLease(context, quota, leaseRouting, times))
                .with(ClusterService.class, cluster(reconfiguration, rules))
                .with(MaintenanceService.class, maintenance(quota))
                .with(AuthService.class,
                        new ReplicatedAuth(context, passwords, logins, versions.survey()))
                .with(HealthService.class, new MemberHealth());
        unchecked = basic.with(CallGate.class, new AccessGate(gate, context))
                .with(LockService.class, new MemberLock(within("Lock", basic)))
                .with(ElectionService.class, new MemberElection(within("Election", basic)));
    }

    /// The outer call has passed the member's gate, so only the caller's rights remain to check.
    private Services within(String service, Services basic) {
        return Dispatcher.behindGate(basic.with(CallGate.class,
                tracking.gateWithin(service, new AccessGate(CallGate.OPEN, context))));
    }

    private ServiceContext newContext(ReadPool pool, MemberSurvey survey, MemberGrowth growth) {
        MemberLoops.State state = member.state();
        MemberEnvironment world = member.world();
        Callers callers = newCallers();
        Proposer proposer = new Proposer(
                new RequestIds(member.id(), world.clock().unixMs()),
                state.registry(), world.interceptor().proposals(member.loops().raft()::propose),
                world.clock(), callers, new Proposer.Limits(member::backlog,
                        member.config().limits().maxRequestBytes(), member.requestTimeoutNs(),
                        growth.check(new OldestMemberCheck(
                                survey, state.cluster(), state.alarms(), state.store()::view))));
        Reads reads = new Reads(member.loops().raft(), member.loops().apply(), world.clock(),
                member.requestTimeoutNs());
        return new ServiceContext(proposer, callers, reads, pool,
                state.store()::view, state.cluster(), state.headers());
    }

    private Callers newCallers() {
        MemberLoops.State state = member.state();
        Clock clock = member.world().clock();
        Callers own = new TokenCallers(state.tokens(), state.store()::view,
                member.config().auth().byCertificate());
        Supplier<AuthState> users = () -> state.store().view().users();
        List<PluginChecks> plugins = member.world().authenticators().entrySet().stream()
                .map(plugin -> new PluginChecks(plugin.getKey(), plugin.getValue(),
                        user -> users.get().account(user).isPresent(), clock,
                        member.config().timing().requestTimeoutMs())).toList();
        return plugins.isEmpty()
                ? own : new PluginCallers(plugins, own, state.tokens(), users, clock);
    }

    private MemberGate newGate() {
        return new MemberGate(
                () -> context.cluster().membership().isLearner(member.id()),
                () -> member.loops().raft().view().hasLeader(),
                TimeUnit.MILLISECONDS.toNanos(member.config().timing().electionMs()));
    }

    private Quota newQuota() {
        long configured = member.config().limits().quotaBytes();
        Quota made = new Quota(configured == 0 ? LimitConfig.DEFAULT_QUOTA_BYTES : configured,
                () -> member.loops().engine().sizes().inUseBytes(), room::overfull,
                member.state().alarms(), context.proposer(), member.id());
        member.state().alarms().onGrowth(made::applied);
        return made;
    }

    /// A start waits for the responses, so they have less time than those to other requests.
    private MemberSurvey newSurvey(KeptVersion own) {
        RemoteCluster remote = new RemoteCluster(
                member.world().network(), 1_000 + member.config().timing().electionMs());
        return new MemberSurvey(member.id(), own, member.state().cluster()::membership,
                remote::program, member.loops().peers().links()::activeSinceNs);
    }

    private VersionMonitor newVersions(MemberSurvey survey, KeptVersion kept) {
        return new VersionMonitor(survey,
                new RuleAgreement(survey, context.cluster(), this::features, kept::keepsFiles,
                        context.proposer()),
                member::leadingTerm, context.cluster(), context.proposer());
    }

    private Set<Deviation.Feature> features() {
        return Stream.of(Deviation.Feature.values()).filter(feature -> switch (feature) {
            case USERS -> context.view().get().users().enabled();
            case NOSPACE -> member.state().alarms().raised(AlarmType.NOSPACE);
        }).collect(Collectors.toSet());
    }

    private LeaseLoop newLeases(Wakeup thread, Audit audit) {
        LeaseLoop loop = new LeaseLoop(member.state().store().lessor(), member::leadingTerm,
                new LeaseGate(context.proposer(), versions.survey()::kinds, audit),
                LeaseLoop.Timing.from(member.world().clock(),
                        TimeUnit.MILLISECONDS.toNanos(member.config().timing().electionMs())),
                MemberMetrics.grantedSeconds(member.world().metrics())::observe, thread);
        member.state().store().lessor().listen(loop);
        return loop;
    }

    private ReconfigurationRules reconfigurationRules() {
        PeerLinks links = member.loops().peers().links();
        return new ReconfigurationRules(member.id(),
                id -> links.activeSinceNs(id) != PeerLinks.NEVER && member.world().clock().nowNs()
                        - links.activeSinceNs(id) > ReconfigurationRules.HEALTHY_NS,
                id -> links.activeSinceNs(id) != PeerLinks.NEVER);
    }

    private Promotion newPromotion(Reconfiguration reconfiguration, ReconfigurationRules rules) {
        RemoteCluster remote = new RemoteCluster(
                member.world().network(), member.config().timing().requestTimeoutMs());
        return new Promotion(member.loops().raft(), context.cluster()::membership,
                reconfiguration, remote,
                member.config().cluster().strictReconfigCheck() ? rules::checkPromote : _ -> { },
                new PromotionCounts(member.world().metrics()));
    }

    private ReplicatedKv kv(Quota quota) {
        LimitConfig limits = member.config().limits();
        return new ReplicatedKv(context, new ReplicatedKv.Limits(limits.maxTxnOps(),
                limits.maxRequestBytes(), quota, member.state().meters()));
    }

    private MemberWatch watch() {
        return new MemberWatch(member.state().store().watch(), context,
                member.world().clock(), MemberWatch.limits(
                        member.config().limits().maxRequestBytes(),
                        member.config().timing().watchProgressNs(), member.world().memory()));
    }

    private MemberCluster cluster(Reconfiguration reconfiguration, ReconfigurationRules rules) {
        return new MemberCluster(context, reconfiguration, promotion, new MemberCluster.Rules(
                member.config().cluster().strictReconfigCheck(), rules,
                new LearnerLimit(member.config().limits().maxLearners()),
                new SchemeRule(member.world().network()::dials, versions.survey()::kinds),
                member.world().clock()));
    }

    private MemberMaintenance maintenance(Quota quota) {
        MemberLoops loops = member.loops();
        MvccStore store = member.state().store();
        MemberTimes times = new MemberTimes(member.world());
        return new MemberMaintenance(context,
                new StatusReport(context, loops.raft(), loops.engine(), member.state().alarms(),
                        quota.quotaBytes(), room::fault),
                leadership, snapshots,
                new StateHashes(context, loops.apply(), store, times.hashes(), times.keyHashes()),
                new Defragmentation(context, loops.apply(), store, loops.engine()));
    }

    /// All services with their gate beside them, not in front of them: for the member's own tasks
    /// and for simulations. They must not be passed on to plugins.
    public Services unchecked() {
        return unchecked;
    }

    /// See [RunningMember#services()].
    Services gated() {
        return Dispatcher.behindGate(unchecked.with(
                CallGate.class, tracking.gate(unchecked.find(CallGate.class).orElseThrow())));
    }

    /// See [RunningMember#measuredServices].
    Services measured(UnaryOperator<Services> measure) {
        CallGate counted = new CountedGate(
                unchecked.find(CallGate.class).orElseThrow(), member.world().metrics());
        return Dispatcher.behindGate(
                measure.apply(unchecked).with(CallGate.class, tracking.gate(counted)));
    }

    /// What follows the calls of clients, and kvd's own calls.
    MemberTracking tracking() {
        return tracking;
    }

    /// The objects that all services use.
    public ServiceContext context() {
        return context;
    }

    /// How far the stored data may grow.
    public DataRoom room() {
        return room;
    }

    /// The gate that refuses calls which this member cannot serve. It is also a periodic task.
    MemberGate gate() {
        return gate;
    }

    /// The task that agrees with the other members on the cluster version.
    VersionMonitor versions() {
        return versions;
    }

    /// The loop that counts the remaining time of leases. It runs on the thread of apply.
    public LeaseLoop leases() {
        return leases;
    }

    /// The handler of lease requests from other members.
    public LeaseRouting leaseRouting() {
        return leaseRouting;
    }

    /// The task that sends snapshots to clients. It runs on the thread of the engine.
    public SnapshotStreams snapshots() {
        return snapshots;
    }

    /// The object that transfers the leadership.
    public Leadership leadership() {
        return leadership;
    }

    /// The object that promotes learners to voters.
    public Promotion promotion() {
        return promotion;
    }
}
