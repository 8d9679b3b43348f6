package kv.member;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.member.cluster.SoleFounding;
import kv.member.cluster.peer.Peers;
import kv.member.cluster.peer.StrangerFilter;
import kv.member.cluster.peer.TimeoutReason;
import kv.member.config.ServerConfig;
import kv.member.config.TimingConfig;
import kv.member.config.Version;
import kv.member.consensus.ConsensusState;
import kv.member.consensus.LogRetention;
import kv.member.consensus.LogTail;
import kv.member.consensus.RaftEvent;
import kv.member.consensus.RaftLoop;
import kv.member.consensus.RaftOutputs;
import kv.member.consensus.RaftView;
import kv.member.consensus.ReadBatch;
import kv.member.consensus.RecoveredLog;
import kv.member.consensus.TermProposal;
import kv.member.consensus.WalLoop;
import kv.member.consensus.apply.ApplyLoop;
import kv.member.consensus.apply.CommandMeter;
import kv.member.consensus.apply.EngineLoop;
import kv.member.consensus.apply.EngineMeter;
import kv.member.consensus.command.RequestIds;
import kv.member.loop.Clock;
import kv.member.loop.Loop;
import kv.member.loop.Wakeup;
import kv.member.loop.YieldingLoop;
import kv.member.restore.PendingBump;
import kv.member.storage.snapshot.RetiredEngines;
import kv.member.storage.snapshot.SnapshotInstall;
import kv.member.storage.snapshot.SnapshotSender;
import kv.member.upkeep.DataQuarantine;
import kv.raft.RaftNode;
import kv.raft.model.Entry;
import kv.raft.model.HardState;
import kv.raft.model.Message;
import kv.raft.model.RaftConfig;
import kv.raft.model.Ready;
import kv.raft.model.SnapshotMeta;
import kv.store.memory.MemoryShare;
import kv.store.mvcc.MvccStore;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.SnapshotSink;
import kv.transport.peer.TermProposalResult;

/// The four main loops of a member and their connections. [ThreadedMember] runs them on threads; a
/// simulation runs them on a single thread.
///
/// ```
///   RaftLoop ─ write, mark ─► WalLoop ─ Persisted ─► RaftLoop
///      └─ committed, confirmed ─► ApplyLoop ─ Applied, ConfChanged ─► RaftLoop
///                                     └─ sealed batches ─► EngineLoop ─ Synced ─► RaftLoop
///   RaftLoop ─ messages ─► Peers ─ Received, Unreachable ─► RaftLoop
/// ```
public final class MemberLoops {

    private static final long READ_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long SYNC_AGE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long UNSYNCED_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long SYNC_BYTES = 64L << 20;

    private final MvccStore store;
    private final RaftLoop raft;
    private final WalLoop wal;
    private final Loop walAfterApply;
    private final ApplyLoop apply;
    private final EngineLoop engine;
    private final Peers peers;
    private final RetiredEngines retired;
    private final DataQuarantine quarantine;
    private final Outputs outputs = new Outputs();
    /// Whether this is a replica that has not heard its leader for the longest election timeout.
    private final BooleanSupplier cutOff;

    /// Callbacks that wake the threads of the loops.
    ///
    /// @param raft wakes the thread of the consensus
    /// @param wal wakes the thread of the log
    /// @param apply wakes the thread of the state
    /// @param engine wakes the thread of the storage engine
    /// @param leases wakes the thread of the leases
    public record Wakeups(Wakeup raft, Wakeup wal, Wakeup apply, Wakeup engine, Wakeup leases) {

        /// Callbacks that do nothing, for a caller that runs all loops itself.
        public static final Wakeups NONE =
                new Wakeups(Wakeup.NONE, Wakeup.NONE, Wakeup.NONE, Wakeup.NONE, Wakeup.NONE);
    }

    MemberLoops(MemberState state, ServerConfig config, MemberEnvironment world, Wakeups wakeups,
            DataQuarantine quarantine) {
        this.quarantine = quarantine;
        store = state.store();
        TimingConfig timing = config.timing();
        RecoveredLog recoveredLog = state.recoveredLog();
        LogTail tail = tail(state, world);
        RaftNode node = new RaftNode(raftConfig(recoveredLog.memberId(), timing, world), tail,
                recoveredLog.applied().index());
        raft = new RaftLoop(node, tail, raftTiming(state, config, world),
                world.interceptor().outputs(outputs), state.proposalRegistry(), wakeups.raft());
        wal = new WalLoop(recoveredLog.wal(), raft::tell, MemberMetrics.logWrites(world),
                MemberMetrics.logSyncs(world), wakeups.wal());
        walAfterApply = new YieldingLoop(wal, () -> store.view().appliedIndex());
        apply = new ApplyLoop(new ApplyLoop.Parts(state.store(), state.cluster(),
                state.alarms(), state.tokens(), state.proposalRegistry(),
                new CommandMeter(world.metrics(), state.meters())),
                raft::tell, wakeups.engine(), wakeups.apply());
        engine = new EngineLoop(state.store().committer(), new EngineMeter(world.metrics(),
                        MemberMetrics.commits(world), MemberMetrics.defragmentations(world)),
                new EngineLoop.SyncPolicy(
                        config.member().snapshotCount(), SYNC_AGE_NS, SYNC_BYTES, UNSYNCED_NS),
                wal::durableIndex, (at, storedBytes) -> raft.tell(
                        new RaftEvent.Synced(at, storedBytes, freeBytes(config, world))),
                wakeups.apply(), wakeups.engine());
        engine.keepFilesBelowQuota(config.limits().quotaBytes());
        store.committer().countOldLog(recoveredLog.wal().sizeBytes());
        state.store().awaitEngineBy(condition -> runEngineUntil(condition, world.clock()));
        retired = new RetiredEngines(
                state.engines()::retire, world.clock(), wakeups.engine());
        SnapshotInstall install = new SnapshotInstall(new SnapshotInstall.Parts(world.files(),
                config.member().memberDirectory().resolve("snap"), state.engines(),
                state.store(), apply, engine, retired, raft::tell,
                state.cluster().standingRules()::forEtcdSnapshot), world.memory().plan());
        MemberMetrics.bind(world.metrics(), install);
        outputs.install = install;
        outputs.wal = wal;
        outputs.apply = apply;
        peers = new Peers(recoveredLog.memberId(), event -> receive(event, state.pendingBump()),
                state.cluster()::membership, strangers(state, config, world), world.metrics());
        outputs.peers = peers;
        outputs.consensus = raft.state();
        List<String> urls = config.cluster().advertisePeer().stream().map(URI::toString).toList();
        PeerLinks links = world.network().links(new PeerIdentity(state.clusterId(), state.id(),
                Version.ETCD, urls), peers);
        peers.open(links, snapshots(install, links, state, world.clock()));
        long electionNs = TimeUnit.MILLISECONDS.toNanos(timing.electionMs());
        outputs.timeouts = new TimeoutReason(
                recoveredLog.memberId(), state.cluster()::membership, links, electionNs);
        cutOff = () -> config.cluster().replica()
                && state.cluster().membership().isLearner(state.id())
                && raft.state().contact().hasLapsed(world.clock().nowNs(), 2 * electionNs);
    }

    private void receive(RaftEvent event, PendingBump bump) {
        if (event instanceof RaftEvent.Received(Message message, Runnable taken)
                && !bump.admits(message)) {
            taken.run();
        } else {
            raft.tell(event);
        }
    }

    private static StrangerFilter strangers(
            MemberState state, ServerConfig config, MemberEnvironment world) {
        return new StrangerFilter(state.recoveredLog(),
                SoleFounding.of(world.files(), config.member().dataDirectory()).isProven(),
                state.cluster()::membership, () -> state.store().view().appliedIndex());
    }

    private static LogTail tail(MemberState state, MemberEnvironment world) {
        LogTail tail = state.recoveredLog().tail(world.limits().tailBytes());
        tail.withhold(state.cluster().standingRules()::setAtIndex);
        tail.beginTermsWith(state.pendingBump()::commandAfter);
        tail.limitBacklog(world.limits().backlogBytes());
        world.memory().addUsageMeter(MemoryShare.LOG, tail::heldBytes);
        return tail;
    }

    /// The free space on the log's disk. A disk that does not tell is taken to be large.
    private static long freeBytes(ServerConfig config, MemberEnvironment world) {
        try {
            return world.files().freeBytes(config.member().walDirectory());
        } catch (IOException unknown) {
            return Long.MAX_VALUE;
        }
    }

    /// How a large entry waits for the engine if one thread runs all loops.
    private void runEngineUntil(BooleanSupplier condition, Clock clock) {
        while (!condition.getAsBoolean()) {
            engine.doWork(clock.nowNs());
        }
    }

    private Peers.Snapshots snapshots(
            SnapshotInstall install, PeerLinks links, MemberState state, Clock clock) {
        SnapshotSender sender = new SnapshotSender(
                new SnapshotSender.State(apply, state.store(), state.cluster()::membership),
                links, raft::tell, quarantine, clock);
        return new Peers.Snapshots() {
            @Override
            public void send(Message.InstallSnapshot wish) {
                if (state.pendingBump().withholdsSnapshot(wish.to())) {
                    raft.tell(new RaftEvent.SnapshotSent(wish.to(), false));
                } else {
                    sender.send(wish);
                }
            }

            @Override
            public boolean takesRows() {
                return install.takesRows();
            }

            @Override
            public SnapshotSink receive(kv.api.pb.raftpb.Message header, boolean rows)
                    throws IOException {
                return install.receive(header, rows);
            }
        };
    }

    /// The term in which this member leads, 0 if it does not lead or has not yet applied an entry
    /// of that term. When such an entry is applied, so are all entries of earlier leaders. Any
    /// thread.
    long leadingTerm() {
        return raft.view().leadingTerm(store.view().term());
    }

    /// Sets a listener that gets the entries for the log on kvd-raft, before they can be committed.
    /// Called before the loops run.
    void onAppend(Consumer<List<Entry>> listener) {
        outputs.appended = listener;
    }

    /// The number of entries that are committed and not yet applied. Any thread.
    long backlog() {
        return raft.commitIndex() - store.view().appliedIndex();
    }

    /// How long kvd-apply needs for the backlog and one more entry; see [ApplyLoop#waitNs].
    long applyWaitNs() {
        return apply.waitNs(raft.commitIndex() + 1);
    }

    /// The loop of the log, for a thread that also applies entries.
    public Loop walAfterApply() {
        return walAfterApply;
    }

    SnapshotInstall install() {
        return outputs.install;
    }

    DataQuarantine quarantine() {
        return quarantine;
    }

    /// The task that closes engines which a snapshot has replaced. It runs on the thread of the
    /// engine.
    public RetiredEngines retired() {
        return retired;
    }

    /// The loop that runs the consensus.
    public RaftLoop raft() {
        return raft;
    }

    /// The term and the leader that clients and operators are told. Any thread.
    ///
    /// - A follower names its last leader for an election timeout after its last message, so that a
    ///   shorter election refuses no call and fails no probe.
    /// - A voter forgets a silent leader when it campaigns; a replica never campaigns, so it goes
    ///   by the time.
    public RaftView reportedView() {
        RaftView view = raft.view();
        if (view.hasLeader()) {
            return cutOff.getAsBoolean() ? new RaftView(view.term(), 0, view.role()) : view;
        }
        return raft.state().contact().recentlyFollowed().orElse(view);
    }

    /// The loop that writes the log.
    public WalLoop wal() {
        return wal;
    }

    /// The loop that applies committed entries.
    public ApplyLoop apply() {
        return apply;
    }

    /// The loop that writes to the storage engine.
    public EngineLoop engine() {
        return engine;
    }

    /// The exchange of messages with the other members.
    public Peers peers() {
        return peers;
    }

    private static RaftConfig raftConfig(long id, TimingConfig timing, MemberEnvironment world) {
        return new RaftConfig(id,
                new RaftConfig.Election(timing.electionTicks(), 1, timing.preVote(), true),
                world.limits().consensus(), world.random());
    }

    /// Configures elections: a sole voter campaigns at once, any other member first waits for a
    /// leader.
    private static RaftLoop.Timing raftTiming(
            MemberState state, ServerConfig config, MemberEnvironment world) {
        TimingConfig timing = config.timing();
        RecoveredLog recoveredLog = state.recoveredLog();
        return new RaftLoop.Timing(TimeUnit.MILLISECONDS.toNanos(timing.heartbeatMs()),
                timing.electionTicks(), timing.preVote(), READ_RETRY_NS, recoveredLog.soleVoter(),
                new LogRetention.Sizes(config.member().catchUpEntries(),
                        world.limits().segmentBytes(), recoveredLog.wal().sizeBytes()),
                RequestIds.first(recoveredLog.memberId(), world.clock().unixMs()));
    }

    /// Passes the outputs of the raft loop to the other loops. These are created after the raft
    /// loop, so the fields are set later.
    private static final class Outputs implements RaftOutputs {

        private Consumer<List<Entry>> appended;
        private WalLoop wal;
        private ApplyLoop apply;
        private Peers peers;
        private ConsensusState consensus;
        private TimeoutReason timeouts;
        private SnapshotInstall install;

        @Override
        public void write(Ready.Persist write) {
            appended.accept(write.entries());
            wal.write(write);
        }

        @Override
        public void syncCommit(HardState state) {
            wal.syncCommit(state);
        }

        @Override
        public void apply(List<Entry> committed) {
            apply.apply(committed);
        }

        @Override
        public void confirmed(ReadBatch batch) {
            apply.confirmed(batch);
        }

        @Override
        public void mark(SnapshotMeta at, long releaseBelow) {
            wal.mark(at, releaseBelow);
        }

        @Override
        public void install(SnapshotMeta snapshot) {
            install.install(snapshot);
        }

        @Override
        public void ignore(SnapshotMeta snapshot) {
            install.ignore(snapshot);
        }

        @Override
        public void load(LogTail.Missing missing) {
            wal.read(missing);
        }

        @Override
        public boolean reaches(long id) {
            return peers.links().reaches(id);
        }

        @Override
        public boolean engineBehind() {
            return apply.engineBehind();
        }

        @Override
        public long delayNs(long leader) {
            return peers.roundTripNs(leader) + wal.syncNs();
        }

        @Override
        public ErrorCode timeout(long startNs) {
            return timeouts.of(startNs, consensus);
        }

        @Override
        public void send(List<Message> messages) {
            peers.send(messages);
        }

        @Override
        public TermProposalResult forward(TermProposal proposal) {
            return peers.forward(proposal);
        }

        @Override
        public void refused(Ready.LogLoss loss) {
            peers.tell(loss);
        }
    }
}
