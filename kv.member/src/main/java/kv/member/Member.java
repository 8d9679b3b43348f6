package kv.member;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import kv.api.report.IntegrityReport;
import kv.api.service.MaintenanceService;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.storage.StorageEngine;
import kv.member.backup.BackupMetrics;
import kv.member.backup.BackupWriter;
import kv.member.backup.MemberBackupSource;
import kv.member.backup.archive.ApplySettings;
import kv.member.backup.archive.EngineSize;
import kv.member.backup.archive.PieceOrigin;
import kv.member.backup.archive.WriterNotes;
import kv.member.backup.role.FollowerRole;
import kv.member.call.CallOrigin;
import kv.member.call.local.LocalCall;
import kv.member.cluster.ClusterBootstrap;
import kv.member.cluster.Membership;
import kv.member.cluster.SoleFounding;
import kv.member.cluster.peer.TickAdvance;
import kv.member.cluster.version.ClusterVersionMetric;
import kv.member.config.BackupConfig;
import kv.member.config.ClusterState;
import kv.member.config.CompactionConfig;
import kv.member.config.ServerConfig;
import kv.member.config.Version;
import kv.member.events.EventRecorder;
import kv.member.events.ObservedMember;
import kv.member.log.Log;
import kv.member.loop.Loop;
import kv.member.loop.Wakeup;
import kv.member.service.Publication;
import kv.member.service.ReadLane;
import kv.member.service.ReadPool;
import kv.member.service.ServiceContext;
import kv.member.service.auth.AuthBaseline;
import kv.member.storage.Engines;
import kv.member.storage.IndexFile;
import kv.member.storage.KeyIndexSaver;
import kv.member.upkeep.AutoCompactor;
import kv.member.upkeep.ChecksumPages;
import kv.member.upkeep.CompactionProposals;
import kv.member.upkeep.CompactionSchedule;
import kv.member.upkeep.ContradictedStepDown;
import kv.member.upkeep.CorruptionChecks;
import kv.member.upkeep.DataQuarantine;
import kv.member.upkeep.FileVerification;
import kv.member.upkeep.IntegrityChecks;
import kv.member.upkeep.LiveKeyComparison;
import kv.member.upkeep.PeerHashes;
import kv.member.upkeep.agreement.AgreementFile;
import kv.member.upkeep.agreement.EtcdComparison;
import kv.member.upkeep.space.SpaceCompactionMode;
import kv.member.upkeep.timeline.RevisionSampler;
import kv.member.upkeep.timeline.RevisionTimelineFile;
import kv.store.file.DataDirectory;
import kv.store.memory.MemoryShare;
import kv.store.wal.WalDirectory;

/// A member without threads: its state from disk, its loops, its services and its periodic tasks.
/// [ThreadedMember] runs them on threads; a simulation runs them one turn at a time.
public final class Member {

    private static final Log LOG = Log.of(Member.class);

    private final ServerConfig config;
    private final MemberEnvironment world;
    private final IndexFile indexFile;
    private final MemberState state;
    private final MemberLoops loops;
    private final MemberServices services;
    private final ServiceContext context;
    private final CorruptionChecks corruption;
    private final DataQuarantine quarantine;
    private final IntegrityChecks integrity;
    private final LiveKeyComparison keyComparison;
    private final Optional<EtcdComparison> etcdComparison;
    private final FollowerRole backupRole;
    private final RevisionSampler sampler;
    private final List<Loop> tasks;
    private final CompletableFuture<Throwable> duplicateCluster;
    private volatile boolean writing;
    private volatile Optional<BackupMetrics> backupState = Optional.empty();

    /// Opens the state like [#open], but leaves an existing log and the engine unchanged until
    /// [#beginWriting], so that the caller can still refuse the start.
    Member(ServerConfig config, ClusterBootstrap bootstrap, Engines engines,
            MemberEnvironment world, MemberLoops.Wakeups wakeups, Executor reads) {
        this.config = config;
        this.world = world;
        var pool = new ReadPool(reads, world.memory().budget(MemoryShare.RESPONSES));
        indexFile = new IndexFile(world.files(), config.member().dataDirectory(), engines);
        state = MemberState.open(
                config, bootstrap, engines, indexFile, world, () -> loops().raft().view());
        var peers = new PeerHashes(world.network(), state.cluster()::membership, state.id(),
                Long.toHexString(state.clusterId()), config.timing());
        quarantine = new DataQuarantine(
                new DataQuarantine.Dependencies(state.store(), peers, this::leadsAlone,
                world.clock(), wakeups.engine()), world.files(), config.member().dataDirectory());
        loops = new MemberLoops(state, config, world, wakeups, quarantine);
        connect(bootstrap);
        duplicateCluster = loops.peers().otherLeader().thenAcceptAsync(
                SoleFounding.of(world.files(), config.member().dataDirectory())::noteOtherLeader,
                reads).handle((nothing, failed) ->
                        failed == null ? SoleFounding.duplicateCluster() : failed.getCause());
        services = new MemberServices(config, world, state, loops, pool, wakeups.leases());
        context = services.context();
        corruption = new CorruptionChecks(state.id(), state.store(), peers, this::storedBytes);
        integrity = newIntegrity();
        keyComparison = newKeyComparison();
        etcdComparison = config.cluster().replica() || config.storage().backup().isPresent()
                ? Optional.of(newEtcdComparison(peers)) : Optional.empty();
        backupRole = new FollowerRole(state.id(), services.versions().survey(),
                () -> loops.raft().view().leader(), context.reads()::catchUp,
                quarantine::isContradicted);
        state.store().hashCompactionsWhile(
                () -> needsHashes() || services.versions().othersNeedHashes());
        sampler = RevisionSampler.of(context.view(), loops.raft().state().contact(),
                context.reads(),
                new RevisionTimelineFile(world.files(), config.member().dataDirectory(),
                        state.clusterId()),
                world.clock());
        tasks = newTasks(wakeups.engine());
        services.localCalls()
                .add(LocalCall.forUsers("revision-times", (request, user) -> sampler.report()));
        services.localCalls()
                .add(LocalCall.forUsers("integrity", (request, user) -> integrityReport()));
        services.localCalls().add(LocalCall.change("trust-data", (request, user) -> {
            quarantine.trust();
            return integrityReport();
        }));
        MemberMetrics.bind(world.metrics(), state, loops);
        MemberMetrics.bind(world.metrics(), state.store().lessor(), services.leases());
    }

    /// Opens a member's state. Runs nothing yet.
    ///
    /// @param bootstrap the initial state of a member that has no log yet
    /// @param engines the storage engine, which only this member uses; the caller closes it
    /// @param wakeups wake the threads of the loops
    /// @param reads runs reads that may block or take long
    /// @throws kv.store.file.StoreRefusal if the log is damaged or does not match the engine
    public static Member open(ServerConfig config, ClusterBootstrap bootstrap, Engines engines,
            MemberEnvironment world, MemberLoops.Wakeups wakeups, Executor reads) {
        Member member = new Member(config, bootstrap, engines, world, wakeups, reads);
        member.beginWriting();
        return member;
    }

    /// Opens a member that cannot receive snapshots from other members.
    public static Member open(ServerConfig config, ClusterBootstrap bootstrap,
            StorageEngine storage, MemberEnvironment world, MemberLoops.Wakeups wakeups,
            Executor reads) {
        return open(config, bootstrap, Engines.only(storage), world, wakeups, reads);
    }

    private boolean leadsAlone() {
        return loops.leadingTerm() != 0 && state.cluster().membership().voters().size() == 1;
    }

    private long storedBytes() {
        return loops.engine().sizes().inUseBytes();
    }

    private IntegrityChecks newIntegrity() {
        var files = new FileVerification.Dependencies(state.store()::view,
                config.member().dataDirectory(),
                WalDirectory.of(world.files(), config.member().walDirectory()), world.clock(),
                (step, again) -> context.pool().run(ReadLane.HASH, step, failure -> again.run()),
                world.memory().plannedBytes(MemoryShare.RECOVERY) / 4, this::storedBytes);
        return new IntegrityChecks(config.corruption(), quarantine,
                () -> loops.leadingTerm() != 0, files, loops.engine(), world.metrics());
    }

    private LiveKeyComparison newKeyComparison() {
        LiveKeyComparison comparison =
                quarantine.newKeyComparison(state.clusterId(), world.network());
        world.metrics().gauge("kvd_peers_with_different_keys", "The number of members whose"
                + " revision or live keys differ from this member's after the same log entry.",
                Map.of(), () -> comparison.differences().size());
        return comparison;
    }

    private EtcdComparison newEtcdComparison(PeerHashes peers) {
        var member = new EtcdComparison.Dependencies(state.cluster()::membership,
                services.versions().survey(), () -> loops.raft().view().leader(),
                () -> state.store().committer().hashes(),
                () -> context.reads().catchUp().thenCompose(current ->
                        corruption.localHash(maintenance(), 0)),
                (voter, revision) -> peers.askOne(voter, revision, storedBytes()),
                quarantine, world.clock());
        var file = new AgreementFile(
                world.files(), DataDirectory.etcdAgreement(config.member().dataDirectory()));
        return new EtcdComparison(member, file, config.corruption().periodicNs());
    }

    private MaintenanceService maintenance() {
        return services.guarded(CallOrigin.PROCESS).find(MaintenanceService.class).orElseThrow();
    }

    /// The response to the call `/kvd/integrity`. Any thread.
    public IntegrityReport integrityReport() {
        return integrity.report(
                keyComparison.differences(), etcdComparison.flatMap(EtcdComparison::report));
    }

    /// @param thread wakes the thread of the engine, which runs the tasks
    private List<Loop> newTasks(Wakeup thread) {
        List<Loop> all = new ArrayList<>();
        all.add(services.gate().availability());
        all.add(context.pool().stalls().loop());
        all.add(services.versions());
        all.add(new ClusterVersionMetric(
                world.metrics(), () -> state.cluster().membership().version())
                .loop());
        all.addAll(corruption.loops(config.corruption(), () -> loops.raft().view().leads(),
                maintenance(), context.reads(), context.proposer()));
        all.add(new KeyIndexSaver(new KeyIndexSaver.Dependencies(indexFile, state.store(),
                () -> loops.engine().sizes().totalBytes(), context.pool().threads(ReadLane.INDEX),
                thread), world.limits().unsavedBytes()));
        all.addAll(integrity.loops());
        all.add(keyComparison);
        etcdComparison.map(EtcdComparison::loop).ifPresent(all::add);
        all.add(new ContradictedStepDown(
                () -> quarantine.isContradicted() && loops.raft().view().leads(),
                loops.raft()::tell, world.clock(), config.timing().electionMs(),
                services.leadership().priorities()::rank).loop());
        if (config.timing().leaderPriority().isPresent()) {
            all.add(services.priorityStepDown().loop());
        }
        var space = new SpaceCompactionMode(state.store(), services.quota(), services.growth(),
                services.versions().survey(), loops.engine());
        if (config.compaction().enabled()) {
            all.add(newCompaction(space, thread));
        }
        all.add(space.alarmLoop(config.compaction().mode() == CompactionConfig.Mode.SPACE,
                world.files(), config.member().dataDirectory()));
        if (config.timing().initialTickAdvance() && !loops.raft().campaignsAtStart()) {
            all.add(new TickAdvance(
                    loops.peers().links(), config.timing().electionTicks(), loops.raft()::tell));
        }
        return List.copyOf(all);
    }

    private Loop newCompaction(SpaceCompactionMode space, Wakeup thread) {
        BooleanSupplier leads = () -> loops.leadingTerm() != 0;
        return new AutoCompactor(CompactionSchedule.of(config.compaction(),
                        retention -> space.schedule(retention, leads, sampler)),
                new AutoCompactor.Member(leads, () -> state.store().view().revision(),
                        new CompactionProposals(
                                context.proposer(), loops::leadingTerm, services.gate().audit())),
                world.clock(), thread);
    }

    /// Connects to the members in the stored state, or, if there are none yet, to those in the
    /// configuration. From then on, the links follow the membership in the log.
    private void connect(ClusterBootstrap bootstrap) {
        Membership known = state.cluster().membership();
        if (known.members().isEmpty()) {
            loops.peers().connect(bootstrap.others());
        }
        loops.peers().follow(known);
        state.cluster().listen(loops.peers()::follow);
    }

    /// Adds a listener that is called on kvd-apply after each membership change, when the links are
    /// already updated.
    void whenMembersChange(Consumer<Membership> others) {
        state.cluster().listen(others);
    }

    /// See [CorruptionChecks#compareAtStart].
    void compareWithPeers() {
        corruption.compareAtStart(loops.wal()::durableIndex);
    }

    /// Makes the engine writable and repairs the log. Called before the loops run.
    void beginWriting() {
        try {
            state.engines().beginWriting();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open the storage engine", e);
        }
        state.recoveredLog().wal().repair();
        state.recoveredLog().found().torn().ifPresent(torn -> LOG.warn(
                "removed an incomplete write from the end of the log",
                "file", torn.file(), "offset", torn.offset(), "pattern", torn.reason(),
                "last-index", torn.lastIndex()));
        indexFile.beginWriting();
        AuthBaseline.save(world.files(), config, state.authBaseline());
        writing = true;
    }

    /// Creates the loop of the continuous backup, which the caller runs. Called before the other
    /// loops run, and only if the configuration has a backup.
    ///
    /// @param blocking runs the calls of the target
    /// @param thread wakes the thread of the loop
    public BackupWriter backUpTo(BackupTarget target, Executor blocking, Wakeup thread) {
        var settings = BackupWriter.Settings.of(config, world.memory(),
                world.limits().segmentBytes(), world.files(), world.clock().unixMs());
        var source = new MemberBackupSource(state.store(), loops.wal(), loops.apply(),
                context.reads(), integrity, loops::leadingTerm, () -> origin(settings.config()),
                state.cluster()::membership);
        var random = new SplittableRandom(world.random().nextInt(Integer.MAX_VALUE));
        var writer = new BackupWriter(source, backupRole, target, settings,
                new BackupWriter.Environment(
                        world.clock(), random, world.metrics(), blocking, thread));
        services.localCalls().add(LocalCall.forUsers("backup", (request, user) -> writer.report()));
        services.localCalls().add(LocalCall.change("order-snapshot", (request, user) -> {
            writer.requestSnapshot();
            return writer.report();
        }));
        backupState = Optional.of(writer.metrics());
        return writer;
    }

    /// Begins to record events, with a thread and a file that a simulation must not have.
    ///
    /// @param startNs a time before the member could be reached
    EventRecorder recordEvents(long startNs, CompletableFuture<Void> ready) {
        var events = new EventRecorder(new ObservedMember(state.id(), loops.raft().state(),
                loops.raft().elections(), loops.wal(), loops.peers().links(), state.cluster(),
                state.alarms(), state.store(), loops.install(), quarantine.comparisons(),
                backupState),
                world.files(), config.member().memberDirectory(), world.clock());
        events.calls().forEach(services.localCalls()::add);
        events.start(startNs, config.cluster().state() == ClusterState.FORCED, ready);
        return events;
    }

    private PieceOrigin origin(BackupConfig backup) {
        return new PieceOrigin(state.clusterId(), state.id(), Version.own(),
                backup.retentionMs(), new ApplySettings(config.timing().minLeaseTtlSeconds(),
                        config.limits().maxLearners(), ""), WriterNotes.NONE,
                new EngineSize(config.storage().engine(), loops.engine().sizes().inUseBytes()));
    }

    /// Announces this member's name and addresses to the cluster.
    ///
    /// @param ready completes when that is applied, and the member may serve clients
    public void publish(CompletableFuture<Void> ready) {
        var publication = new Publication(context, services.versions(), world.clock(),
                config.member().name(),
                config.cluster().advertiseClient().stream().map(Object::toString).toList());
        publication.replayed().thenRun(services.growth()::onReplayFinished);
        ready.thenRun(this::startCountingQuotas);
        publication.begin(config.auth().rootPassword()
                .map(file -> services.initialAuth(file, state.authBaseline(), ready))
                .orElse(ready));
    }

    private void startCountingQuotas() {
        state.store().quotas().start();
        if (state.store().quotas().isCounting()) {
            loops.apply().run(() -> { }); // wakes kvd-apply
        }
    }

    /// Saves the key index for the next start. After a failure it deletes it instead, so that the
    /// next start finds damaged rows before it changes anything. Called after all loops have ended.
    void leaveIndex(boolean failed) {
        if (writing && failed) {
            indexFile.delete();
        } else if (writing) {
            indexFile.save(state.store());
        }
    }

    /// Completes with the reason to stop if this member turns out to have founded a second cluster
    /// with the id of another, see [SoleFounding].
    public CompletableFuture<Throwable> duplicateCluster() {
        return duplicateCluster;
    }

    /// Whether this member compares etcd's hashes of compactions when it leads.
    public boolean needsHashes() {
        return config.corruption().compactions();
    }

    /// Whether this member writes the continuous backup while etcd leads.
    public boolean writesBackup() {
        return backupRole.isClaimed();
    }

    /// The verdict on this member's data.
    public DataQuarantine quarantine() {
        return quarantine;
    }

    /// The comparison of this member's live keys with those of the other members.
    public LiveKeyComparison keyComparison() {
        return keyComparison;
    }

    /// The page [ChecksumPages#DIGESTS_PATH].
    public String digests() {
        return quarantine.digestsPage();
    }

    /// The member's state, which the loops own.
    public MemberState state() {
        return state;
    }

    /// The loops, which the caller runs.
    public MemberLoops loops() {
        return loops;
    }

    /// The services for clients and other members.
    public MemberServices services() {
        return services;
    }

    /// The loops of raft, apply and log, in the order in which one thread runs them.
    /// Committed entries do not wait for the sync of later ones.
    public List<Loop> loopsOfOneThread() {
        return List.of(loops.raft(), loops.apply(), loops.walAfterApply());
    }

    /// The loops that the thread of the storage engine runs: its own, and the periodic tasks.
    public List<Loop> loopsOfEngineThread() {
        List<Loop> all = new ArrayList<>(
                List.of(loops.engine(), services.snapshots(), loops.retired()));
        all.addAll(tasks);
        return all;
    }

    /// The task that notes the times of revisions, also on the thread of the engine. A member
    /// works without it.
    RevisionSampler sampler() {
        return sampler;
    }
}
