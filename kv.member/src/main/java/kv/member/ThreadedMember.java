package kv.member;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.events.EventKind;
import kv.api.pb.etcdserverpb.AlarmMember;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.api.service.Services;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.memory.Refusals;
import kv.member.backup.BackupThreads;
import kv.member.call.CallOrigin;
import kv.member.call.audit.AuditRecorder;
import kv.member.call.local.LocalCallHandler;
import kv.member.cluster.ClusterBootstrap;
import kv.member.cluster.ClusterVersions;
import kv.member.cluster.Membership;
import kv.member.cluster.RemovedMember;
import kv.member.cluster.version.LeaderPreference;
import kv.member.cluster.version.ReportedProgram;
import kv.member.config.ServerConfig;
import kv.member.config.Version;
import kv.member.consensus.apply.Alarms;
import kv.member.events.EventRecorder;
import kv.member.events.HangWarning;
import kv.member.loop.Clock;
import kv.member.loop.HostedLoop;
import kv.member.loop.Loop;
import kv.member.loop.LoopCall;
import kv.member.loop.LoopThread;
import kv.member.service.ReadThreads;
import kv.member.service.lease.expiry.LeaderLeases;
import kv.member.storage.Engines;
import kv.member.upkeep.ChecksumPages;
import kv.store.schema.MemberRow;
import kv.transport.peer.PeerVersion;

/// Runs a [Member] on threads.
///
/// A cluster with one voter runs the Raft, WAL and apply loops on a single thread, because passing
/// work between threads would cost more there than running them in parallel saves. As soon as there
/// is a second voter, the Raft loop runs on the thread that serves the links to other members, and
/// the WAL and apply loops have a thread each. The storage engine always has its own thread,
/// because its commits may wait for the disk. So does the lease loop, because leases must expire
/// whatever the other loops are doing.
public final class ThreadedMember implements RunningMember {

    /// How long a removed member continues to run, so that it can send pending responses and the
    /// other members can learn of the removal.
    private static final long REMOVAL_DELAY_MS = 1_000;

    private final Member member;
    private final MemberState state;
    private final MemberLoops loops;
    private final MemberServices services;
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final ReadThreads readThreads;
    private final LoopThread raftThread;
    private final LoopThread walThread;
    private final LoopThread applyThread;
    private final LoopThread engineThread;
    private final LoopThread leaseThread;
    private final Optional<HostedLoop> raftOnLinkThread;
    /// The wake-ups of the three loops that move to other threads when a second voter is added.
    private final LoopCall raftWakeup;
    private final LoopCall walWakeup;
    private final LoopCall applyWakeup;
    private final long openedNs;
    private final AtomicBoolean threadsSeparated = new AtomicBoolean();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private volatile Optional<BackupThreads> backup = Optional.empty();
    private volatile Optional<EventRecorder> events = Optional.empty();
    private volatile LongSupplier backupCall = () -> 0;

    private ThreadedMember(ServerConfig config, ClusterBootstrap bootstrap, Engines engines,
            MemberEnvironment world) {
        openedNs = world.clock().nowNs();
        readThreads = new ReadThreads(world.memory().plan(), world.clock(), failure::complete);
        raftThread = newLoopThread("kvd-raft", world);
        walThread = newLoopThread("kvd-wal", world);
        applyThread = newLoopThread("kvd-apply", world);
        engineThread = newLoopThread("kvd-engine", world);
        leaseThread = newLoopThread("kvd-lease", world);
        raftOnLinkThread = world.network().thread()
                .map(links -> new HostedLoop(links, world.clock(), failure::complete));
        raftWakeup = new LoopCall(raftThread);
        walWakeup = new LoopCall(raftThread);
        applyWakeup = new LoopCall(raftThread);
        member = new Member(config, bootstrap, engines, world,
                new MemberLoops.Wakeups(raftWakeup, walWakeup, applyWakeup, engineThread,
                        leaseThread), readThreads);
        state = member.state();
        loops = member.loops();
        services = member.services();
        state.store().awaitEngineBy(engineThread::await);
        MemberMetrics.bind(world.metrics(), failure);
        member.whenMembersChange(this::separateThreads);
        member.duplicateCluster().thenAccept(failure::complete);
        state.pendingBump().failure().thenAccept(failure::complete);
        loops.install().learnerFailure().thenAccept(failure::complete);
        loops.peers().expulsion().thenRunAsync(
                () -> failure.complete(new RemovedMember()),
                CompletableFuture.delayedExecutor(REMOVAL_DELAY_MS, TimeUnit.MILLISECONDS));
    }

    private LoopThread newLoopThread(String name, MemberEnvironment world) {
        return new LoopThread(name, world.clock(), failure::complete);
    }

    /// Opens a member's state. Its files are not changed before [#beginWriting()], unless the
    /// member is new or forced to be a cluster of its own. Nothing runs before [#start()].
    ///
    /// @param bootstrap the initial state of a member that has no log yet
    /// @param engines the storage engine, which only this member uses; the caller closes it after
    ///     [#close()]
    /// @throws kv.store.file.StoreRefusal if the log is damaged or does not match the engine
    public static ThreadedMember open(ServerConfig config, ClusterBootstrap bootstrap,
            Engines engines, MemberEnvironment world) {
        return new ThreadedMember(config, bootstrap, engines, world);
    }

    /// Checks that this member can run beside the releases of etcd that the other members run.
    /// Called before [#start()].
    ///
    /// @param converts whether this start converts a directory of etcd
    /// @throws kv.member.config.RefusedStart if the release of another member is incompatible
    public void requireCompatiblePeers(ClusterBootstrap bootstrap, boolean converts) {
        if (bootstrap.joins()) {
            services.versions().agreement().join(bootstrap.others());
        } else if (converts) {
            services.versions().agreement().onTakeover();
        }
        services.versions().agreement().requireCompatible();
    }

    /// Compares this member's data with that of the other members. Called before [#start()].
    ///
    /// @throws kv.member.config.RefusedStart if the data differs
    public void compareWithPeers() {
        member.compareWithPeers();
    }

    /// Makes the engine writable and repairs the log. Called when nothing can refuse the start any
    /// more, before other members are served and before [#start()].
    public void beginWriting() {
        member.beginWriting();
    }

    /// Makes this member a possible writer of the continuous backup. Called before [#start()].
    ///
    /// @param target where the backup is stored; the caller closes it after [#close()]
    /// @param oldestCall a number for the oldest running call to the target; 0 without one
    public void backUpTo(BackupTarget target, LongSupplier oldestCall, Clock clock) {
        backupCall = oldestCall;
        backup = Optional.of(new BackupThreads(
                (calls, thread) -> member.backUpTo(target, calls, thread), clock,
                failure::complete));
    }

    @Override
    public void start() {
        events = Optional.of(member.recordEvents(openedNs, ready));
        events.get().pollUntilStopped(List.of(
                new HangWarning(HangWarning.Subject.WAL, loops.wal()::currentBatch),
                new HangWarning(HangWarning.Subject.ENGINE, engineThread::currentRound),
                new HangWarning(HangWarning.Subject.BACKUP, backupCall)));
        List<Loop> behind = member.loopsOfEngineThread();
        behind.add(member.sampler());
        engineThread.start(behind);
        leaseThread.start(List.of(services.leases()));
        separateThreads(membership()); // before the first turn, which may apply a large entry
        raftThread.start(member.loopsOfOneThread());
        backup.ifPresent(BackupThreads::start);
        member.publish(ready);
    }

    /// Moves the loops to separate threads once there is a second voter: the leader has to send
    /// heartbeats even while the disk is slow or a large change is applied.
    private void separateThreads(Membership now) {
        if (now.voters().size() > 1 && threadsSeparated.compareAndSet(false, true)) {
            raftThread.part(this::moveLoops);
        }
    }

    private List<? extends Loop> moveLoops(List<? extends Loop> together) {
        walWakeup.redirect(walThread);
        applyWakeup.redirect(applyThread);
        walThread.resume(List.of(loops.wal()));
        applyThread.resume(List.of(loops.apply()));
        if (raftOnLinkThread.isEmpty()) {
            return together.subList(0, 1);
        }
        raftWakeup.redirect(raftOnLinkThread.get());
        raftOnLinkThread.get().resume(together.getFirst());
        return List.of();
    }

    private Membership membership() {
        return state.cluster().membership();
    }

    @Override
    public Services services(CallOrigin origin) {
        return services.guarded(origin);
    }

    @Override
    public LocalCallHandler localCalls() {
        return services.localCalls();
    }

    /// See [kv.member.call.OverloadRefusals#byKind()].
    public Map<String, Refusals> overloadRefusals() {
        return services.gate().failures().overload().byKind();
    }

    /// Records an event about this member. Called after [#start()], on any thread.
    public void recordEvent(EventKind kind, String detail) {
        events.ifPresent(recorder -> recorder.record(kind, detail));
    }

    /// The member's audit log, which has no sinks until the caller adds them.
    public AuditRecorder audit() {
        return services.gate().audit();
    }

    /// Clears the traffic statistics of clients, so that the warm-up does not appear as a client.
    public void clearClientTraffic() {
        services.gate().traffic().clear();
    }

    @Override
    public long memberId() {
        return state.id();
    }

    @Override
    public long clusterId() {
        return state.clusterId();
    }

    @Override
    public Optional<String> clusterVersion() {
        return Optional.of(membership().version()).filter(version -> !version.isEmpty());
    }

    @Override
    public ReportedProgram.Capacity room() {
        return services.growth().reportedCapacity();
    }

    @Override
    public ReportedProgram.Capacity quota() {
        return services.reportedQuota();
    }

    @Override
    public OptionalLong releasedRevision() {
        return loops.engine().releasedRevision();
    }

    @Override
    public String reportedVersion() {
        PeerVersion own = services.versions().survey().localVersion();
        return Version.ETCD.startsWith(own + ".") ? Version.ETCD : ClusterVersions.text(own);
    }

    @Override
    public String storageVersion() {
        return state.cluster().storageVersion();
    }

    @Override
    public boolean hasLeader() {
        return loops.reportedView().hasLeader();
    }

    @Override
    public boolean leads() {
        return loops.raft().view().leader() == memberId();
    }

    @Override
    public boolean learner() {
        return membership().find(memberId()).map(MemberRow::learner).orElse(false);
    }

    @Override
    public boolean votes() {
        return membership().isVoter(memberId());
    }

    /// Whether a snapshot from another member has replaced the state since the start.
    public boolean hasInstalledSnapshot() {
        return loops.install().installed().isPresent();
    }

    @Override
    public boolean withholdsHash() {
        return services.withholdsHash();
    }

    @Override
    public boolean isAuthEnabled() {
        return services.context().view().get().users().enabled();
    }

    @Override
    public boolean downgrading() {
        return state.cluster().downgrade().enabled();
    }

    @Override
    public SortedSet<String> alarms() {
        SortedSet<String> names = new TreeSet<>();
        for (AlarmMember alarm : state.alarms().active()) {
            names.add(Alarms.name(alarm));
        }
        return names;
    }

    @Override
    public String liveKeys() {
        return member.keyComparison().page();
    }

    @Override
    public String digests() {
        return member.digests();
    }

    @Override
    public LeaderPreference leaderPreference() {
        return services.leadership().priorities().local();
    }

    @Override
    public boolean writesBackup() {
        return member.writesBackup();
    }

    @Override
    public boolean needsHashes() {
        return member.needsHashes();
    }

    @Override
    public String compactionHashes() {
        return ChecksumPages.hashesText(state.store().committer().hashes().newestFirst());
    }

    @Override
    public CompletableFuture<Void> probe(boolean serializable) {
        if (failure.isDone()) {
            return CompletableFuture.failedFuture(failure.join());
        }
        CompletableFuture<Void> answered = new CompletableFuture<>();
        var probe = new ReadProbe(state.store()::view, services.context().pool(), readThreads,
                Thread.currentThread());
        Runnable read = () -> probe.run(answered);
        if (serializable) {
            read.run();
        } else {
            services.context().reads().linearizable(
                    ClientCall.unlimited(), read, answered::completeExceptionally);
        }
        return answered;
    }

    @Override
    public boolean withholdsData() {
        return loops.quarantine().withholdsData();
    }

    @Override
    public boolean wasContradictedAtStart() {
        return loops.quarantine().wasContradictedAtStart();
    }

    @Override
    public boolean isApplyingSnapshot() {
        return loops.install().applying();
    }

    @Override
    public CompletableFuture<Void> reportWatchProgress() {
        if (failure.isDone()) {
            return CompletableFuture.completedFuture(null);
        }
        return state.store().watch().onStopping().completeOnTimeout(null, 1, TimeUnit.SECONDS);
    }

    @Override
    public CompletableFuture<Void> ready() {
        return ready;
    }

    @Override
    public CompletableFuture<Throwable> failure() {
        return failure;
    }

    @Override
    public List<MemberRow> members() {
        return state.cluster().possibleMembers();
    }

    @Override
    public CompletableFuture<List<MemberRow>> promote(CallContext call, long id) {
        return services.promotion().promote(call, id, Optional.empty());
    }

    @Override
    public LeaderLeases leaderLeases() {
        return services.leaseRouting();
    }

    /// If the member has not failed, transfers the leadership first. Then stops the loops.
    /// kvd-engine stops after kvd-apply, so that it commits the last changes.
    @Override
    public void close() {
        events.ifPresent(EventRecorder::onStopping);
        if (!failure.isDone()) {
            backup.ifPresentOrElse(threads -> threads.flushAround(this::handOverLeadership),
                    this::handOverLeadership);
        }
        backup.ifPresent(BackupThreads::close);
        raftThread.close();
        raftOnLinkThread.ifPresent(HostedLoop::close);
        walThread.close();
        applyThread.close();
        leaseThread.close();
        state.store().stopReads();
        loops.peers().close();
        engineThread.close();
        state.recoveredLog().wal().close(); // its loop may have failed, or never run
        readThreads.close();
        state.tokens().stopReloading();
        member.leaveIndex(failure.isDone());
        ready.completeExceptionally(new KvException(ErrorCode.STOPPED));
        events.ifPresent(recorder -> recorder.onStopped(Optional.ofNullable(failure.getNow(null))));
        if (failure.isDone()) {
            refuseRequests();
        }
    }

    /// A failed thread does not close its loops, so their requests would wait for ever.
    private void refuseRequests() {
        services.gate().availability().onClose();
        loops.raft().refuseRequests();
        loops.apply().refuseReads();
    }

    private void handOverLeadership() {
        CompletableFuture.anyOf(services.leadership().handOver(), failure).join();
    }
}
