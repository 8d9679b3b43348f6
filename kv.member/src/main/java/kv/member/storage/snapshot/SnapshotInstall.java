package kv.member.storage.snapshot;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kv.api.spi.storage.StorageEngine;
import kv.member.cluster.Membership;
import kv.member.cluster.peer.BadMessage;
import kv.member.cluster.peer.RaftMessageDecoder;
import kv.member.cluster.version.ApplyRules;
import kv.member.consensus.RaftEvent;
import kv.member.consensus.apply.ApplyLoop;
import kv.member.consensus.apply.EngineLoop;
import kv.member.log.Log;
import kv.member.storage.DirectoryEngines;
import kv.member.storage.Engines;
import kv.member.storage.LoadedSnapshot;
import kv.raft.model.Message;
import kv.raft.model.SnapshotMeta;
import kv.store.bolt.EngineLoader;
import kv.store.engine.EngineCommitter;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.memory.MemoryPlan;
import kv.store.mvcc.EngineState;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.restore.LoadingIndexBuilder;
import kv.store.wal.WalPosition;
import kv.transport.peer.SnapshotSink;

/// Installs snapshots from other members, one at a time. The package documentation lists the steps;
/// each runs on the thread that owns the state which it changes.
public final class SnapshotInstall {

    private static final Log LOG = Log.of(SnapshotInstall.class);

    private final Parts parts;
    private final long maxBlockBytes;
    private final long batchBytes;
    private final AtomicReference<Incoming> incoming = new AtomicReference<>();
    private final LearnerSnapshotLimit learnerLimit = new LearnerSnapshotLimit();
    private volatile boolean applying;
    private volatile Optional<Message.InstallSnapshot> installed = Optional.empty();

    /// The parts of the member that an installation needs.
    ///
    /// @param files access to the disk
    /// @param directory directory for received files
    /// @param engines creates and replaces storage engines
    /// @param store the store whose state is replaced
    /// @param apply the loop kvd-apply
    /// @param engine the loop kvd-engine
    /// @param retired closes replaced engines when their readers have finished
    /// @param raft receives the events of the installation
    /// @param rules provides the rules of apply for a snapshot that contains none
    public record Parts(FileAccess files, Path directory, Engines engines, MvccStore store,
            ApplyLoop apply, EngineLoop engine, RetiredEngines retired,
            Consumer<RaftEvent> raft, Supplier<ApplyRules> rules) {
    }

    public SnapshotInstall(Parts parts, MemoryPlan plan) {
        this.parts = parts;
        // Only a single row can make a block large. While it is loaded, it exists three times.
        maxBlockBytes = RowEncoder.BLOCK_BYTES + plan.heapBytes() / 4;
        batchBytes = MvccOptions.batchBytes(plan);
    }

    /// A snapshot that is being received or installed.
    private static final class Incoming {

        private final Message.InstallSnapshot message;
        private final WalPosition at;
        private volatile MvccStore.Prepared state;

        Incoming(Message.InstallSnapshot message) {
            this.message = message;
            at = new WalPosition(message.snapshot().index(), message.snapshot().term());
        }
    }

    /// Whether a snapshot is replacing the state now. Any thread.
    public boolean applying() {
        return applying;
    }

    /// The message of the snapshot that was installed last. Any thread.
    public Optional<Message.InstallSnapshot> installed() {
        return installed;
    }

    /// Completes with the reason to stop if this member is a learner that cannot store snapshots.
    public CompletableFuture<Throwable> learnerFailure() {
        return learnerLimit.reached();
    }

    /// Whether a snapshot may come as rows. An engine without files needs a database file, from
    /// which each start loads it.
    public boolean takesRows() {
        return parts.engines().durable();
    }

    /// Called when a member begins to send a snapshot. Any thread that may block.
    ///
    /// @param rows whether it comes as rows instead of a database file
    /// @return the receiver of its bytes
    /// @throws IOException if another snapshot is in progress, or the message is invalid
    public SnapshotSink receive(kv.api.pb.raftpb.Message header, boolean rows) throws IOException {
        Incoming one;
        try {
            one = new Incoming(RaftMessageDecoder.snapshot(header));
        } catch (BadMessage bad) {
            throw counted(header, new IOException(bad.getMessage(), bad));
        }
        if (one.at.index() <= parts.store().view().appliedIndex()) {
            return new UnneededSnapshot(() -> parts.raft().accept(
                    new RaftEvent.Received(one.message, () -> { })));
        }
        if (learnerFailure().isDone()) {
            throw new IOException("this learner is stopping");
        }
        Optional<Membership> members = membersOf(header, one);
        if (!incoming.compareAndSet(null, one)) {
            throw new IOException("another snapshot is being installed");
        }
        if (one.at.index() <= parts.store().view().appliedIndex()) {
            // An installation has just ended, perhaps in the directory that this one would use.
            incoming.set(null);
            return receive(header, rows);
        }
        LOG.info("receiving database snapshot", "remote-member-id",
                Long.toHexString(header.getFrom()), "incoming-snapshot-index", one.at.index());
        try {
            LearnerSnapshotLimit.SinkOpener opener = () -> rows
                    ? receiveRows(one, members.orElseThrow(
                            () -> new IOException("the snapshot's message lists no members")))
                    : new ReceivedFile(parts.files(), parts.directory(), one.at,
                            file -> load(one, members, file), () -> discard(one));
            return isForLearner(header) ? learnerLimit.open(opener) : opener.open();
        } catch (IOException | RuntimeException failed) {
            discard(one);
            throw failed;
        }
    }

    private static boolean isForLearner(kv.api.pb.raftpb.Message header) {
        return header.getSnapshot().getMetadata().getConfState().getLearnersList()
                .contains(header.getTo());
    }

    private Optional<Membership> membersOf(kv.api.pb.raftpb.Message header, Incoming one)
            throws IOException {
        try {
            return SnapshotMembers.of(header, one.message.snapshot().confState());
        } catch (IOException refusal) {
            throw counted(header, refusal);
        }
    }

    /// Counts a lasting refusal of a message towards a learner's limit, and returns the refusal.
    private IOException counted(kv.api.pb.raftpb.Message header, IOException refusal) {
        if (isForLearner(header)) {
            learnerLimit.count(refusal);
        }
        return refusal;
    }

    private SnapshotSink receiveRows(Incoming one, Membership members) throws IOException {
        // An empty file marks the engine as incomplete, see Engines.prepare.
        parts.files().createDurably(parts.directory());
        parts.files().open(parts.directory().resolve(DirectoryEngines.fileName(one.at)),
                OpenMode.CREATE).close();
        parts.files().syncDirectory(parts.directory());
        NewState next = new NewState(one);
        return new RowSnapshotSink(next.loader, maxBlockBytes, cluster -> {
            next.loader.finish(LoadedSnapshot.received(
                    cluster, members, one.message.snapshot(), parts.rules().get()));
            next.offer();
        }, () -> discard(one));
    }

    private void load(Incoming one, Optional<Membership> members, Path file) throws IOException {
        NewState next = new NewState(one);
        LoadedSnapshot.load(parts.files(), file, next.loader, one.message.snapshot(), members,
                parts.rules().get());
        next.offer();
    }

    /// The engine and the key index that a snapshot is loaded into (step 2 in the package
    /// documentation). Confined to the thread that receives the snapshot.
    private final class NewState {

        private final Incoming one;
        private final Optional<LoadingIndexBuilder> keys = parts.store().secondIndex();
        private final StorageEngine engine;
        private final EngineLoader loader;

        NewState(Incoming one) throws IOException {
            this.one = one;
            engine = parts.engines().prepare(one.at);
            loader = keys.map(index -> new EngineLoader(engine, index::addRow))
                    .orElseGet(() -> new EngineLoader(engine));
            loader.allowBatchBytes(batchBytes);
        }

        /// Checks the loaded state, and passes the snapshot to the Raft core.
        void offer() throws IOException {
            one.state = parts.store().prepare(engine, keys);
            parts.engines().filled(one.at);
            LOG.info("received and loaded database snapshot",
                    "incoming-snapshot-index", one.at.index());
            parts.raft().accept(new RaftEvent.Received(one.message, () -> { }));
        }
    }

    /// Discards a snapshot that the Raft core did not accept. Any thread.
    public void ignore(SnapshotMeta snapshot) {
        Incoming one = incoming.get();
        if (one != null && one.state != null && one.message.snapshot().equals(snapshot)) {
            parts.engine().run(() -> discard(one));
        }
    }

    private void discard(Incoming one) {
        try {
            parts.engines().discard(one.at);
        } finally {
            incoming.set(null);
        }
    }

    /// Makes the new engine the member's current one (step 4 in the package documentation). Called
    /// after step 3, when all earlier entries are applied. Any thread.
    public void install(SnapshotMeta snapshot) {
        Incoming one = incoming.get();
        applying = true;
        parts.apply().afterAll(() -> show(one));
    }

    /// The log has the record of the snapshot, so its state may be shown before its engine is the
    /// member's: a start would complete the replacement.
    private void show(Incoming one) {
        parts.store().seal();
        EngineState old = parts.apply().replaceState(one.state);
        EngineCommitter next = parts.store().committer();
        parts.engine().run(() -> replaceEngine(one, next, old));
    }

    private void replaceEngine(Incoming one, EngineCommitter next, EngineState old) {
        parts.engine().replaceBy(next, () -> parts.engines().adopt(one.at));
        LOG.info("applySnapshot: opened snapshot backend");
        parts.retired().add(old);
        incoming.set(null);
        applying = false;
        installed = Optional.of(one.message);
        LOG.info("applied snapshot", "incoming-snapshot-index", one.at.index(),
                "current-revision", parts.store().view().revision());
        parts.raft().accept(new RaftEvent.Installed(one.message.snapshot()));
    }
}
