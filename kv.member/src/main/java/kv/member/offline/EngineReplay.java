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
import kv.store.memory.MemoryShare;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.wal.EncodedEntry;

/// Applies any number of log entries to a storage engine, using no more memory than a running
/// member with that state. Used by one thread; see [#runOnLargeStack].
///
/// A compaction walks all keys, so running each one would take quadratic time. Compactions are
/// collected until the key index has doubled or exceeds its share, and then run as one. With large
/// values the disk would be full long before that, so they also run when the applied entries amount
/// to an eighth of the space in use.
public final class EngineReplay {

    private static final long MIN_RELEASE_INTERVAL_BYTES = 32L << 20;
    private static final int RELEASE_INTERVAL_DIVISOR = 8;

    private final StorageEngine engine;
    private final MvccStore store;
    private final long dataShareBytes;
    private LogReplay log;
    private long bytesAfterCompaction;
    /// The bytes of entries still to apply before disk space is next released.
    private long untilReleaseBytes = MIN_RELEASE_INTERVAL_BYTES;

    /// @param engine has the state to which entries are applied; closed by the caller
    public EngineReplay(StorageEngine engine, MvccOptions options) {
        this.engine = engine;
        store = MvccStore.open(engine, options, Headers.REVISION_ONLY);
        dataShareBytes = options.memory().plannedBytes(MemoryShare.DATA);
        bytesAfterCompaction = store.footprint().worstCaseBytes();
        useSettings(options.minLeaseTtlSeconds(), 1, ApplyRules.CURRENT);
    }

    /// Runs a replay on a thread like `kvd-apply`, because commands may be nested too deeply for an
    /// ordinary stack. Waits for the result, and throws what the task throws.
    public static <T> T runOnLargeStack(Supplier<T> task) {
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
    public void useSettings(long minLeaseTtlSeconds, int maxLearners, ApplyRules assumed) {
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
            log.apply(batch, this::compactIfGrown);
            untilReleaseBytes -= batch.stream().mapToLong(EncodedEntry::sizeBytes).sum();
            if (untilReleaseBytes <= 0) {
                releaseSpace();
            }
            done += count;
        }
        return revision() < lastRevision;
    }

    private void compactIfGrown() {
        if (store.footprint().worstCaseBytes()
                >= Math.min(2 * bytesAfterCompaction, dataShareBytes)) {
            runPendingCompactions();
        }
    }

    /// Runs the pending compactions and syncs, because an engine frees the space of deleted rows
    /// only after a sync.
    private void releaseSpace() {
        runPendingCompactions();
        engine.sync();
        untilReleaseBytes = Math.max(
                MIN_RELEASE_INTERVAL_BYTES, engine.sizes().inUseBytes() / RELEASE_INTERVAL_DIVISOR);
    }

    /// Runs the collected compactions. The engine then has the rows of a member at
    /// [#appliedIndex()] whose compactions have finished.
    public void runPendingCompactions() {
        if (!store.compactions().isDone()) {
            store.finishCompactions();
            bytesAfterCompaction = store.footprint().worstCaseBytes();
        }
    }

    /// The heap that the data needs, as a member counts it against its share for data.
    public long neededHeapBytes() {
        return store.footprint().worstCaseBytes();
    }

    /// The index of the last applied entry.
    public long appliedIndex() {
        return store.appliedIndex();
    }

    /// The revision after the last applied entry.
    public long revision() {
        return store.view().revision();
    }
}
