package kv.member;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.storage.StorageEngine;
import kv.member.apply.Alarms;
import kv.member.auth.token.TokenOptions;
import kv.member.backup.BackupWriter;
import kv.member.cluster.Cluster;
import kv.member.cluster.ClusterBootstrap;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.Membership;
import kv.member.command.KeyCounts;
import kv.member.command.ProposalBudget;
import kv.member.command.ProposalRegistry;
import kv.member.command.RequestMeters;
import kv.member.command.SlowRequests;
import kv.member.config.ClusterState;
import kv.member.config.ServerConfig;
import kv.member.config.Version;
import kv.member.consensus.RecoveredLog;
import kv.member.log.Log;
import kv.member.loop.Loop;
import kv.member.loop.Wakeup;
import kv.member.service.Headers;
import kv.member.service.ReadPool;
import kv.member.storage.Engines;
import kv.member.storage.IndexFile;
import kv.member.upkeep.CompactionCosts;
import kv.store.memory.Share;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.wal.WalDirectory;
import kv.transport.peer.PeerIdentity;

/// A member without threads: its state from disk, its loops and its services. [KvServer] runs the
/// loops on threads; a simulation runs them one turn at a time.
public final class Member {

    private static final Log LOG = Log.of(Member.class);

    private final IndexFile indexFile;
    private final MemberLoops.State state;
    private final MemberLoops loops;
    private final OpenedMember opened;
    private final MemberServices services;
    private final BackgroundTasks tasks;
    private volatile boolean writing;

    private Member(ServerConfig config, ClusterBootstrap bootstrap, Engines engines,
            MemberEnvironment world, MemberLoops.Wakeups wakeups, ReadPool pool) {
        indexFile = new IndexFile(world.files(), config.member().dataDirectory(), engines);
        state = open(config, bootstrap, engines, world);
        loops = new MemberLoops(state, config, new PeerIdentity(state.recoveredLog().clusterId(),
                state.recoveredLog().memberId(), Version.ETCD, urls(config)), world, wakeups,
                pool.smallCalls());
        connect(bootstrap);
        opened = new OpenedMember(config, world, state, loops);
        services = new MemberServices(opened, pool, wakeups.apply());
        tasks = new BackgroundTasks(opened, services, indexFile, wakeups.engine());
        MemberMetrics.bind(world.metrics(), state, loops);
        MemberMetrics.bind(world.metrics(), state.store().lessor(), services.leases());
    }

    private MemberLoops.State open(ServerConfig config, ClusterBootstrap bootstrap, Engines engines,
            MemberEnvironment world) {
        WalDirectory directory = new WalDirectory(world.files(),
                config.member().walDirectory(), world.limits().segmentBytes());
        boolean forced = config.cluster().state() == ClusterState.FORCED && directory.holdsLog();
        RecoveredLog found = RecoveredLog.open(
                directory, engines.current(), bootstrap, world.limits().tailBytes());
        try {
            Headers headers =
                    new Headers(found.clusterId(), found.memberId(), () -> loops.raft().view());
            MvccStore store = MvccStore.open(engines.current(),
                    indexFile.read(found, world.memory().plan()), options(config, world), headers);
            if (forced) { // it writes to the log, so invalid options must be refused before
                TokenOptions.open(config.auth(), world.clock(), new SecureRandom(), 0);
            }
            return state(config, world, forced ? found.forced(bootstrap) : found, engines, store,
                    headers);
        } catch (RuntimeException | Error refused) {
            found.wal().close();
            throw refused;
        }
    }

    private static MemberLoops.State state(ServerConfig config, MemberEnvironment world,
            RecoveredLog recoveredLog, Engines engines, MvccStore store, Headers headers) {
        ProposalBudget budget = new ProposalBudget(world.memory().bytes(Share.PROPOSALS));
        world.memory().measure(Share.PROPOSALS, budget::usedBytes);
        return new MemberLoops.State(recoveredLog, engines, store,
                new Cluster(store.view().tables(),
                        new LearnerLimit(config.limits().maxLearners())),
                new Alarms(store.view().tables()),
                TokenOptions.open(config.auth(), world.clock(), new SecureRandom(),
                        recoveredLog.wal().lastIndex()), headers,
                new ProposalRegistry(budget),
                new RequestMeters(world.clock(), new KeyCounts(world.metrics()), new SlowRequests(
                        world.metrics(), config.limits().slowApplyNs())));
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
        Member member = check(config, bootstrap, engines, world, wakeups, reads);
        member.beginWriting();
        return member;
    }

    /// Opens a member's state like `open`, but leaves an existing log and the engine unchanged
    /// until [#beginWriting], so that the caller can still refuse the start.
    static Member check(ServerConfig config, ClusterBootstrap bootstrap, Engines engines,
            MemberEnvironment world, MemberLoops.Wakeups wakeups, Executor reads) {
        return new Member(config, bootstrap, engines, world, wakeups,
                new ReadPool(reads, world.memory().budget(Share.RESPONSES), world.clock()));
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
        writing = true;
    }

    /// Opens a member that cannot receive snapshots from other members.
    public static Member open(ServerConfig config, ClusterBootstrap bootstrap,
            StorageEngine storage, MemberEnvironment world, MemberLoops.Wakeups wakeups,
            Executor reads) {
        return open(config, bootstrap, Engines.only(storage), world, wakeups, reads);
    }

    /// Connects to the members in the stored state, or, if there are none yet, to those in the
    /// configuration. From then on, the links follow the membership in the log.
    private void connect(ClusterBootstrap bootstrap) {
        Membership known = state.cluster().membership();
        if (known.members().isEmpty()) {
            loops.peers().connect(bootstrap.others());
        }
        loops.peers().follow(known);
        whenMembersChange(changed -> { });
    }

    /// Sets a listener that is called on kvd-apply after each membership change, when the links are
    /// already updated.
    void whenMembersChange(Consumer<Membership> others) {
        Consumer<Membership> links = loops.peers()::follow;
        state.cluster().listen(links.andThen(others));
    }

    /// Creates the loop of the continuous backup, which the caller runs. Called before the other
    /// loops run, and only if the configuration has a backup.
    ///
    /// @param blocking runs the calls of the target
    /// @param thread wakes the thread of the loop
    public BackupWriter backUpTo(BackupTarget target, Executor blocking, Wakeup thread) {
        return new MemberBackup(opened, services.context().reads())
                .writer(target, blocking, thread);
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

    private static List<String> urls(ServerConfig config) {
        return config.cluster().advertisePeer().stream().map(URI::toString).toList();
    }

    /// The member's state, which the loops own.
    public MemberLoops.State state() {
        return state;
    }

    /// The loops, which the caller runs.
    public MemberLoops loops() {
        return loops;
    }

    /// The loops of raft, apply, log and leases, in the order in which one thread runs them.
    /// Committed entries do not wait for the sync of later ones. Leases come last, because they
    /// discount the time that the round has taken before them.
    public List<Loop> loopsOfOneThread() {
        return List.of(loops.raft(), loops.apply(), loops.wal(), services.leases());
    }

    /// The services for clients and other members.
    public MemberServices services() {
        return services;
    }

    /// The periodic tasks, which the caller runs.
    public BackgroundTasks tasks() {
        return tasks;
    }

    private static MvccOptions options(ServerConfig config, MemberEnvironment world) {
        return MvccOptions.defaults(world.memory())
                .withMinLeaseTtlSeconds(config.timing().minLeaseTtlSeconds())
                .withBatches(config.storage().commitIntervalNs(),
                        config.storage().commitOperations(), config.storage().compactionBatch())
                .withBatchBytes(world.limits().batchBytes())
                .withValueCacheBytes(world.limits().valueCacheBytes())
                .withMaxRequestBytes(config.limits().maxRequestBytes())
                .withCompactionTimes(new CompactionCosts(world.metrics(), world.clock(),
                        config.storage().compactionPauseNs()));
    }
}
