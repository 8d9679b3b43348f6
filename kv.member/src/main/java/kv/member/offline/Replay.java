package kv.member.offline;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import kv.api.spi.storage.StorageEngine;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.version.ApplyRules;
import kv.member.loop.LoopThread;
import kv.member.service.Headers;
import kv.store.memory.Share;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.wal.EncodedEntry;

/// Applies any number of log entries to a storage engine, using no more memory than a running
/// member with that state. Used by one thread; see [#onLargeStack].
///
/// A compaction walks all keys, so running each one would take quadratic time. Compactions are
/// collected until the key index has doubled or exceeds its share, and then run as one. With large
/// values the disk would be full long before that, so they also run when the applied entries amount
/// to an eighth of the space in use.
public final class Replay {

    private static final long MIN_STEP_BYTES = 32L << 20;
    private static final int STEPS_PER_SPACE_IN_USE = 8;

    private final StorageEngine engine;
    private final MvccStore store;
    private final long shareBytes;
    private LogReplay log;
    private long compactedBytes;
    /// The bytes of entries still to apply before disk space is next released.
    private long untilReleaseBytes = MIN_STEP_BYTES;

    /// @param engine has the state to which entries are applied; closed by the caller
    public Replay(StorageEngine engine, MvccOptions options) {
        this.engine = engine;
        store = MvccStore.open(engine, options, Headers.REVISION_ONLY);
        shareBytes = options.memory().bytes(Share.DATA);
        compactedBytes = store.footprint().neededBytes();
        use(options.minLeaseTtlSeconds(), 1, ApplyRules.CURRENT);
    }

    /// Runs a replay on a thread like `kvd-apply`, because commands may be nested too deeply for an
    /// ordinary stack. Waits for the result, and throws what the task throws.
    public static <T> T onLargeStack(Supplier<T> task) {
        Executor deep = work -> Thread.ofPlatform().name("kvd-apply")
                .stackSize(LoopThread.STACK_BYTES).start(work);
        try {
            return CompletableFuture.supplyAsync(task, deep).join();
        } catch (CompletionException failed) {
            switch (failed.getCause()) {
                case Error error -> throw error;
                case RuntimeException exception -> throw exception;
                default -> throw failed;
            }
        }
    }

    /// Sets the member settings with which the next entries are applied. No other setting and no
    /// other state of a member can change the result of an entry.
    ///
    /// @param minLeaseTtlSeconds the shortest lease, which follows from the election timeout
    /// @param maxLearners the limit for learners that an etcd member adds
    /// @param assumed the rules for entries from before the first kvd member
    public void use(long minLeaseTtlSeconds, int maxLearners, ApplyRules assumed) {
        store.lessor().setMinTtlSeconds(minLeaseTtlSeconds);
        log = new LogReplay(store, new LearnerLimit(maxLearners), assumed);
    }

    /// Applies the entries that follow those applied so far, until the store reaches
    /// `lastRevision`.
    ///
    /// @param lastRevision [Long#MAX_VALUE] to apply all
    /// @return false if that revision is reached
    /// @throws kv.raft.model.InvariantError if this version cannot apply an entry
    public boolean apply(List<EncodedEntry> entries, long lastRevision) {
        int done = 0;
        while (done < entries.size() && revision() < lastRevision) {
            // An entry makes at most one revision.
            int count = (int) Math.min(lastRevision - revision(),
                    Math.min(entries.size() - done, LogReplay.BATCH_ENTRIES));
            List<EncodedEntry> batch = entries.subList(done, done + count);
            log.apply(batch, this::finishIfGrown);
            untilReleaseBytes -= batch.stream().mapToLong(EncodedEntry::sizeBytes).sum();
            if (untilReleaseBytes <= 0) {
                releaseSpace();
            }
            done += count;
        }
        return revision() < lastRevision;
    }

    private void finishIfGrown() {
        if (store.footprint().neededBytes() >= Math.min(2 * compactedBytes, shareBytes)) {
            finish();
        }
    }

    /// Runs the pending compactions and syncs, because an engine frees the space of deleted rows
    /// only after a sync.
    private void releaseSpace() {
        finish();
        engine.sync();
        untilReleaseBytes =
                Math.max(MIN_STEP_BYTES, engine.sizes().inUseBytes() / STEPS_PER_SPACE_IN_USE);
    }

    /// Runs the collected compactions. The engine then has the rows of a member at [#index()] whose
    /// compactions have finished.
    public void finish() {
        if (!store.compactions().isDone()) {
            store.finishCompactions();
            compactedBytes = store.footprint().neededBytes();
        }
    }

    /// The index of the last applied entry.
    public long index() {
        return store.appliedIndex();
    }

    /// The revision after the last applied entry.
    public long revision() {
        return store.view().revision();
    }
}
