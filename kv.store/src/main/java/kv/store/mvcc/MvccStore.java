package kv.store.mvcc;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.store.auth.AuthState;
import kv.store.engine.EngineCommitter;
import kv.store.engine.KeptTombstones;
import kv.store.lease.Lessor;
import kv.store.memory.HeapFootprint;
import kv.store.memory.MemoryShare;
import kv.store.quota.QuotaCounter;
import kv.store.range.InconsistentStore;
import kv.store.range.Pins;
import kv.store.restore.LoadingIndexBuilder;
import kv.store.restore.PrebuiltKeyIndex;
import kv.store.restore.Restored;
import kv.store.restore.SavedIndex;
import kv.store.rows.PendingBatch;
import kv.store.schema.ConfStateRow;
import kv.store.schema.MetaRows;
import kv.store.watch.WatchFeed;

/// All replicated state of a member over one storage engine: keys with their history, leases, and
/// the small tables.
///
/// Owned by kvd-apply, except where a method says otherwise. Each iteration of its loop does:
///
/// ```
/// for each committed entry:  txn = begin(index, term); txn.put(...); txn.end();
/// publish();                 // makes the changes visible; then the responses are sent
/// sealIfDue(now);            // passes a batch to kvd-engine when it is large or old enough
/// compactSlice();            // removes some compacted history from the index
/// ```
///
/// While `batchFull()` is true, no entry may be applied until kvd-engine has caught up. kvd-engine
/// runs [EngineCommitter#doWork]; every other thread reads [#view()]. While `compactionFirst()` is
/// true, no entry that adds data may be applied.
///
/// Invariants: the revisions of changes have no gaps, except at [WriteTxn#bumpRevision]; a
/// published view never changes; the engine contains exactly the effects of the entries up to its
/// consistent index, apart from an [kv.store.rows.UnfinishedRevision].
public final class MvccStore {

    private final MvccOptions options;
    private final Headers headers;
    private final WatchFeed watch;
    private final Supplier<ReadView> newest = this::readableView;
    private final LargeEntryHooks longEntry = new InLongEntry();
    private Consumer<BooleanSupplier> engineWait = this::commitUntil;
    private volatile BooleanSupplier hurry = () -> false;
    private volatile BooleanSupplier hashed = () -> true;
    private volatile EngineState state;
    private volatile ReadView view;
    private volatile HeapFootprint footprint;
    private volatile long writtenBytes;

    private MvccStore(StorageEngine engine, Optional<SavedIndex> saved, MvccOptions options,
            Headers headers) {
        this.options = options;
        this.headers = headers;
        state = EngineState.open(engine, saved, options, headers, null, new QuotaCounter());
        watch = new WatchFeed(state.keys().revision, () -> view().reads(), headers::at,
                options.watchRingBytes());
        publish();
        options.memory().addUsageMeter(MemoryShare.BATCHES, () -> view.reads().rows()
                .batches().stream()
                .mapToLong(PendingBatch::heldBytes).sum());
        options.memory().addUsageMeter(MemoryShare.EVENTS, watch::heldBytes);
        options.memory().addUsageMeter(MemoryShare.VALUE_CACHE, () -> state.cachedBytes());
    }

    /// Loads the state from the engine's tables. A compaction that was accepted but not finished
    /// starts again.
    ///
    /// @param engine used only by this store from now on; closed by the caller
    /// @param headers creates response headers
    public static MvccStore open(StorageEngine engine, MvccOptions options, Headers headers) {
        return open(engine, Optional.empty(), options, headers);
    }

    /// Loads the state, and uses a saved key index if there is one.
    public static MvccStore open(StorageEngine engine, Optional<SavedIndex> saved,
            MvccOptions options, Headers headers) {
        return new MvccStore(engine, saved, options, headers);
    }

    /// The newest published state, for saving its key index; empty while a snapshot replaces it.
    /// Any thread.
    ///
    /// @param owner returns the [kv.store.restore.SavedIndexOrigin#owner] for an engine
    public Optional<IndexCheckpoint> checkpoint(Function<StorageEngine, String> owner) {
        EngineState current = state;
        ReadView shown = view;
        Pins pins = shown.reads().pins();
        return pins != current.keys().pins || pins.retired() ? Optional.empty()
                : Optional.of(new IndexCheckpoint(current, shown, owner.apply(current.engine())));
    }

    /// An engine with a snapshot from another member, which can replace the current state.
    public static final class Prepared {

        private final StorageEngine engine;
        /// Null if there was no room to load it beside the current one.
        private final EngineState state;

        private Prepared(StorageEngine engine, EngineState state) {
            this.engine = engine;
            this.state = state;
        }
    }

    /// Begins the key index of a snapshot from another member, if the current state is so small
    /// that the heap has room for both. Any thread.
    public Optional<LoadingIndexBuilder> secondIndex() {
        return footprint.usedBytes() <= options.memory().plannedBytes(MemoryShare.RECOVERY)
                ? Optional.of(new LoadingIndexBuilder(options.memory().plan())) : Optional.empty();
    }

    /// Checks an engine that will replace the current one. Any thread; takes long.
    ///
    /// @param engine an engine that contains a snapshot from another member and nothing else
    /// @param keys the [#secondIndex] with all its rows; without it, the state is loaded later
    public Prepared prepare(StorageEngine engine, Optional<LoadingIndexBuilder> keys) {
        if (keys.isPresent()) {
            return new Prepared(engine, load(engine, keys.map(LoadingIndexBuilder::finish)));
        }
        Restored.check(engine);
        return new Prepared(engine, null);
    }

    private EngineState load(StorageEngine engine, Optional<PrebuiltKeyIndex> index) {
        return EngineState.open(engine, index, options, headers, lessor(), quotas());
    }

    /// Replaces the current state by a prepared one. Reads in progress continue on the old engine;
    /// new reads see the new state. If that is not loaded yet, this method drops the old keys and
    /// then takes long, while new reads wait.
    ///
    /// @return the old state, whose engine may be closed once [EngineState#unused()] is true
    public EngineState replaceBy(Prepared prepared) {
        return replaceBy(prepared, users -> { });
    }

    /// The same for a member with tokens, of which some must not give access to the new state.
    ///
    /// @param beforeShown gets the new users before any reader sees the new state
    public EngineState replaceBy(Prepared prepared, Consumer<AuthState> beforeShown) {
        EngineState old = state;
        long index = prepared.engine.lastCommit().consistentIndex();
        if (index < old.appliedIndex()) {
            throw new InconsistentStore("A snapshot at entry " + index
                    + " would replace the newer state at entry " + old.appliedIndex()
                    + ". Next: report it.");
        }
        old.retire();
        EngineState next = prepared.state;
        if (next == null) {
            view = old.release(newest);
            next = load(prepared.engine, Optional.empty());
        }
        next.takeLeases();
        state = next;
        beforeShown.accept(next.keys().auth);
        show(next.publish(newest));
        footprint = next.measure();
        old.keys().pins.succeeded();
        watch.replaced(view.reads());
        return old;
    }

    /// The newest view for a thread that may wait until a snapshot has replaced the state.
    private ReadView readableView() {
        Pins pins = view.reads().pins();
        if (pins.retired()) {
            pins.awaitSuccessor();
            pins.requireRunning();
        }
        return view;
    }

    /// The heap that the stored data takes, as of the last publication or compaction. Any thread.
    public HeapFootprint footprint() {
        return footprint;
    }

    /// The estimated size of a snapshot file; NaN until [#countSnapshotSlice] has counted a loaded
    /// state. Any thread.
    public double snapshotBytes() {
        return state.snapshotBytes();
    }

    /// Counts a part of a state that was just loaded, for [#snapshotBytes].
    ///
    /// @return whether another slice should follow at once
    public boolean countSnapshotSlice() {
        return state.countSnapshotSlice();
    }

    /// The weight of the published changes since the start or the last snapshot, in the unit of
    /// [kv.store.engine.HistorySizeEstimate]. Any thread.
    public long writtenBytes() {
        return writtenBytes;
    }

    /// Number of reads in progress. Any thread.
    public int openReads() {
        return state.keys().pins.readers();
    }

    /// Ends all reads, also those in progress, because the member stops. No entry may be applied
    /// afterwards. Any thread.
    public void stopReads() {
        state.keys().pins.stop();
    }

    /// Raft index of the last applied entry. After a start it is the index that the engine has
    /// stored, and the log is replayed from there.
    public long appliedIndex() {
        return state.appliedIndex();
    }

    /// The Raft membership (ConfState) that was stored last.
    public Optional<ConfStateRow> confState() {
        return state.keys().tables.get(Table.META, MetaRows.key(MetaRows.CONF_STATE))
                .map(ConfStateRow::decode);
    }

    /// Sets how an entry that is larger than a batch waits for kvd-engine. By default the caller
    /// commits the batches itself, which is right only if no other thread does.
    ///
    /// @param until returns when the condition is true; throws if kvd-engine has ended
    public void awaitEngineBy(Consumer<BooleanSupplier> until) {
        engineWait = until;
    }

    private void commitUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            committer().doWork(() -> Long.MAX_VALUE);
        }
    }

    /// Begins an entry. The previous one must have ended.
    ///
    /// @param index above [#appliedIndex()]
    public WriteTxn begin(long index, long term) {
        if (index <= appliedIndex()) {
            throw new IllegalStateException(
                    "entry " + index + " comes after entry " + appliedIndex());
        }
        WriteTxn txn = state.txn();
        txn.begin(index, term, longEntry);
        return txn;
    }

    /// Makes everything applied so far visible to readers with one volatile write.
    public ReadView publish() {
        show(state.publish(newest));
        footprint = state.measure();
        writtenBytes = state.txn().writtenBytes();
        watch.published(view.reads());
        return view;
    }

    private void show(ReadView next) {
        ReadView before = view;
        view = next;
        if (before != null && before.users() != next.users()) {
            watch.onUsersChanged();
        }
    }

    /// The newest published state. Any thread.
    public ReadView view() {
        return view;
    }

    /// The checksums of the current state. A snapshot from another member replaces the object. Any
    /// thread.
    public LiveKeyChecksums liveKeyChecksums() {
        return state.txn().checksums();
    }

    /// The prefix quotas and their usage; always the same object. Any thread.
    public QuotaCounter quotas() {
        return state.quotas();
    }

    /// Does a part of the work that new quotas, a start or a snapshot have left.
    ///
    /// @return whether another slice should follow at once
    public boolean countQuotasSlice() {
        if (!quotas().isCounting()) {
            return false;
        }
        StoreState keys = state.keys();
        boolean more = quotas().countSlice(keys.reads(keys.revision), appliedIndex());
        footprint = state.measure();
        return more;
    }

    /// The feed that encodes published changes as watch events.
    public WatchFeed watch() {
        return watch;
    }

    /// The leases. Any thread may read.
    public Lessor lessor() {
        return state.keys().lessor;
    }

    /// Whether kvd-engine is so far behind that it takes no further batch: two wait for it. Any
    /// thread.
    public boolean backlogged() {
        return state.keys().batches.backlogged();
    }

    /// Whether kvd-engine is so far behind that only half a batch can still be applied. Any thread.
    public boolean nearlyFull() {
        return state.keys().batches.nearlyFull();
    }

    /// Whether the changes applied so far must be passed to kvd-engine before the next entry. The
    /// size of an entry says nothing about that of its changes.
    public boolean batchFull() {
        return state.keys().batches.full();
    }

    /// Passes the changes applied so far to kvd-engine if they are old or many enough.
    ///
    /// @return whether kvd-engine has new work
    public boolean sealIfDue(long nowNs) {
        return state.keys().batches.sealIfDue(nowNs);
    }

    /// Age at which applied changes are passed to kvd-engine.
    public long sealAgeNs() {
        return options.sealLimits().ageNs();
    }

    /// Passes the changes applied so far to kvd-engine now, if there are any.
    ///
    /// @return whether kvd-engine has new work
    public boolean seal() {
        return state.keys().batches.seal();
    }

    /// Removes compacted history from a part of the index.
    ///
    /// @return whether there may be more to do, here or on kvd-engine
    public boolean compactSlice() {
        boolean more =
                state.compactor().slice(view.compactRevision(), watch, compactionFirst(), hashed);
        if (more) {
            footprint = state.measure();
        }
        return more;
    }

    /// Sets when compactions come before new data and before the clients that need their history.
    /// By default they never do.
    ///
    /// @param condition asked on any thread, while a compaction is unfinished
    public void hurryCompactionsWhile(BooleanSupplier condition) {
        hurry = condition;
    }

    /// Sets when a compaction computes etcd's hash, which reads all rows. By default it does.
    ///
    /// @param condition asked on kvd-apply when a compaction begins
    public void hashCompactionsWhile(BooleanSupplier condition) {
        hashed = condition;
    }

    /// The tombstones that compactions have kept. Any thread.
    public KeptTombstones tombstones() {
        return state.compactor().tombstones();
    }

    /// Whether a compaction is unfinished. Any thread.
    public boolean compacting() {
        return state.compactor().unfinished();
    }

    /// Whether a compaction is unfinished and hurries, see [#hurryCompactionsWhile]. Any thread.
    public boolean compactionFirst() {
        return compacting() && hurry.getAsBoolean();
    }

    /// Runs all accepted compactions to their end on this thread, in at most two passes over the
    /// rows. For a store without readers and without kvd-engine, whose changes are published.
    public void finishCompactions() {
        seal();
        state.compactor().merge();
        commitUntil(() -> !compactSlice() && !state.compactor().running()
                && compactions().isDone());
        publish();
    }

    /// Whether a compaction cannot begin yet, usually because a client needs its history.
    public boolean compactionWaits() {
        return state.compactor().waits();
    }

    /// Returns a future that is completed when every accepted compaction is finished.
    public CompletableFuture<Void> compactions() {
        return state.compactor().newest();
    }

    /// The part of the store that runs on kvd-engine: commits, snapshots and compactions.
    public EngineCommitter committer() {
        return state.committer();
    }

    /// Requests a snapshot of exactly the newest published state, which must include every applied
    /// entry. Also passes the changes applied so far to kvd-engine.
    ///
    /// @param receiver called on kvd-engine; must close the snapshot, on any thread
    public void orderSnapshot(Consumer<StateSnapshot> receiver) {
        state.orderSnapshot(view, receiver);
    }

    /// Bytes that the engine has allocated. Any thread.
    public long sizeBytes() {
        return state.engine().sizes().totalBytes();
    }

    private final class InLongEntry implements LargeEntryHooks {

        @Override
        public void renewView() {
            view = view.over(state.keys().rows());
        }

        @Override
        public void awaitEngine(BooleanSupplier condition) {
            engineWait.accept(condition);
        }
    }
}
