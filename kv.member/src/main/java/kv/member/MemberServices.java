package kv.member;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.security.SecureRandom;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.AlarmType;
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
import kv.member.apply.OldestMemberCheck;
import kv.member.audit.Audit;
import kv.member.auth.LocalLogin;
import kv.member.auth.Logins;
import kv.member.auth.Passwords;
import kv.member.auth.ReplicatedAuth;
import kv.member.auth.TokenCallers;
import kv.member.auth.plugin.PluginCallers;
import kv.member.auth.plugin.PluginChecks;
import kv.member.call.Access;
import kv.member.call.Availability;
import kv.member.call.Callers;
import kv.member.call.ClientVersions;
import kv.member.call.Gate;
import kv.member.call.Origin;
import kv.member.call.RequestTimes;
import kv.member.call.SlowLog;
import kv.member.call.WatchTimes;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.reconfiguration.Promotion;
import kv.member.cluster.reconfiguration.PromotionCounts;
import kv.member.cluster.reconfiguration.Reconfiguration;
import kv.member.cluster.reconfiguration.ReconfigurationRules;
import kv.member.cluster.reconfiguration.SchemeRule;
import kv.member.command.Proposer;
import kv.member.command.RequestIds;
import kv.member.config.LimitConfig;
import kv.member.config.ServerConfig;
import kv.member.config.Version;
import kv.member.growth.DataRoom;
import kv.member.lease.LeaderProposals;
import kv.member.lease.LeaseLoop;
import kv.member.limit.ClientLimits;
import kv.member.limit.LimitCalls;
import kv.member.local.LocalCall;
import kv.member.local.LocalCalls;
import kv.member.loop.Clock;
import kv.member.loop.Wakeup;
import kv.member.peer.MemberSurvey;
import kv.member.peer.RemoteCluster;
import kv.member.peer.RuleAgreement;
import kv.member.peer.VersionMonitor;
import kv.member.service.Leadership;
import kv.member.service.MemberCluster;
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
import kv.member.traffic.Traffic;
import kv.member.version.Deviation;
import kv.store.auth.AuthState;
import kv.store.file.DataDirectory;
import kv.store.mvcc.MvccStore;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.PeerVersion;

/// Creates the services of a member and connects them to its loops.
public final class MemberServices {

    private static final PeerVersion OWN_VERSION =
            PeerVersion.parse(Version.ETCD).orElseThrow();

    private final OpenedMember member;
    private final ServiceContext context;
    private final Gate gate;
    private final DataRoom room;
    private final VersionMonitor versions;
    private final LeaseLoop leases;
    private final LeaseRouting leaseRouting;
    private final SnapshotStreams snapshots;
    private final Leadership leadership;
    private final LocalCalls localCalls;
    private final Promotion promotion;
    private final Map<Origin, Services> guarded = new EnumMap<>(Origin.class);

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
        leases = newLeases(leaseThread, gate.audit());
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
        localCalls = newLocalCalls(logins, watch);
        Services basic = Services.none()
                .with(KvService.class, kv(quota))
                .with(WatchService.class, watch)
                .with(LeaseService.class, new ReplicatedLease(context, quota, leaseRouting, times))
                .with(ClusterService.class, cluster(reconfiguration, rules))
                .with(MaintenanceService.class, maintenance(quota))
                .with(AuthService.class,
                        new ReplicatedAuth(context, passwords, logins, versions.survey()))
                .with(HealthService.class, new MemberHealth());
        Services all = basic
                .with(LockService.class, new MemberLock(gate.guard(basic, Origin.LOCK)))
                .with(ElectionService.class,
                        new MemberElection(gate.guard(basic, Origin.ELECTION)));
        guarded.put(Origin.CLIENT, gate.guard(all, Origin.CLIENT));
        guarded.put(Origin.PROCESS, gate.guard(all, Origin.PROCESS));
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

    private Gate newGate() {
        MemberEnvironment world = member.world();
        ServerConfig config = member.config();
        Clock clock = world.clock();
        long slowNs = config.process().slowRequestNs();
        return new Gate(clock, new Access(context.callers(), context.view(), context.reads()),
                new ClientVersions(world.metrics()),
                new Availability(() -> context.cluster().membership().isLearner(member.id()),
                        () -> member.loops().raft().view().hasLeader(),
                        TimeUnit.MILLISECONDS.toNanos(config.timing().electionMs())),
                new ClientLimits(clock, () -> context.view().get().users()),
                new Audit(config.member().name(), config.process().audit().writes(),
                        config.process().audit().maxBytes(), clock, world.metrics()),
                new RequestTimes(world.metrics()), new SlowLog(clock, slowNs),
                new WatchTimes(world.metrics()),
                new Traffic(clock, world.memory().plan().threads(), slowNs),
                context.pool().smallCalls(), world.traces());
    }

    private LocalCalls newLocalCalls(Logins logins, MemberWatch watch) {
        var calls = new LocalCalls(member.id(),
                new LocalLogin(gate.access(), logins, gate.limits()), gate.audit()::changed,
                task -> Thread.ofVirtual().name("kvd-local-call").start(task));
        calls.add(LocalCall.forUsers("members", (_, _) -> members()));
        calls.add(LocalCall.forRoot("clients", (_, _) -> gate.traffic().clients(watch.count())));
        calls.add(LocalCall.forRoot("slow", (_, _) -> gate.traffic().slow()));
        new LimitCalls(member.world().files(),
                DataDirectory.clientLimits(member.config().member().dataDirectory()), gate.limits())
                .calls().forEach(calls::add);
        return calls;
    }

    /// etcd's list of members needs a token, which nobody gets without a quorum.
    private JsonObject members() {
        var members = new JsonArray();
        context.cluster().possibleMembers().forEach(row -> {
            var urls = new JsonArray();
            row.clientUrls().forEach(urls::add);
            var json = new JsonObject();
            json.addProperty("id", Long.toHexString(row.id()));
            json.addProperty("name", row.name());
            json.add("client_urls", urls);
            members.add(json);
        });
        var json = new JsonObject();
        json.add("members", members);
        return json;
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
                new LeaderProposals(context.proposer(), versions.survey()::kinds, audit),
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

    /// All services, behind the gate.
    ///
    /// @param origin [Origin#CLIENT] or [Origin#PROCESS]
    public Services guarded(Origin origin) {
        return guarded.get(origin);
    }

    LocalCalls localCalls() {
        return localCalls;
    }

    /// The objects that all services use.
    public ServiceContext context() {
        return context;
    }

    /// How far the stored data may grow.
    public DataRoom room() {
        return room;
    }

    Gate gate() {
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
