package kv.member.consensus.apply;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.member.cluster.ConfStates;
import kv.member.loop.Loop;
import kv.member.loop.Mailbox;
import kv.member.loop.Wakeup;
import kv.raft.model.ConfState;
import kv.raft.model.SnapshotMeta;
import kv.store.engine.EngineCommitter;
import kv.store.schema.ConfStateRow;
import kv.store.schema.MetaRows;

/// Commits changes to the storage engine, on `kvd-engine`, the only thread that writes to it. Also
/// deletes compacted history, and syncs the engine from time to time so that old log segments can
/// be deleted.
public final class EngineLoop implements Loop {

    /// The part of the quota that the engine's files should stay below. etcd's alert on the quota
    /// measures the files, and fires at 95 %.
    private static final double TARGET_FRACTION = 0.9;

    private EngineCommitter committer;
    private final SyncPolicy policy;
    private final LongSupplier durableLogIndex;
    private final ObjLongConsumer<SnapshotMeta> onSync;
    private final Wakeup apply;
    private final Mailbox<Runnable> tasks;
    private final EngineMeter meter;
    private final SizeMeasurementSchedule measures = new SizeMeasurementSchedule();
    private Synced synced;
    private long syncDueNs = Long.MAX_VALUE;
    private long targetBytes = Long.MAX_VALUE;
    private volatile Measurement measured;

    /// The engine's sizes, and the newest compaction whose whole effect they show.
    private record Measurement(OptionalLong releasedRevision, StorageEngine.Sizes sizes) {

        /// In this order, because the engine may release space between the two questions.
        Measurement(EngineCommitter committer) {
            this(committer.releasedRevision(), committer.engine().sizes());
        }
    }

    /// The last sync: the index of the last entry that it contains, and its time.
    private record Synced(long index, long atNs) {
    }

    /// When the engine is synced: after a number of log entries, a number of bytes or some time,
    /// whichever comes first.
    ///
    /// @param entries number of log entries since the last sync
    /// @param entriesAgeNs minimum time between two syncs because of `entries`
    /// @param sizeBytes bytes of rows or of log entries since the last sync
    /// @param ageNs time since the oldest commit that is not synced
    public record SyncPolicy(long entries, long entriesAgeNs, long sizeBytes, long ageNs) {
    }

    /// @param meter measures the engine
    /// @param durableLogIndex index of the last log entry on disk; the engine never commits later
    ///        ones
    /// @param onSync receives the log position of each sync, and the size of the data
    /// @param apply wakes kvd-apply, which may be waiting for a commit
    /// @param wakeup wakes this loop's thread
    public EngineLoop(
            EngineCommitter committer,
            EngineMeter meter,
            SyncPolicy policy,
            LongSupplier durableLogIndex,
            ObjLongConsumer<SnapshotMeta> onSync,
            Wakeup apply,
            Wakeup wakeup) {
        this.committer = committer;
        this.meter = meter;
        this.policy = policy;
        this.durableLogIndex = durableLogIndex;
        this.onSync = onSync;
        this.apply = apply;
        this.tasks = new Mailbox<>(wakeup);
        this.synced = new Synced(engine().lastCommit().consistentIndex(), 0);
        this.measured = new Measurement(committer);
    }

    private StorageEngine engine() {
        return committer.engine();
    }

    /// Asks the engine, and each one that replaces it, to free deleted data before its files reach
    /// the quota. Called before the loop runs.
    ///
    /// @param quotaBytes 0 or negative if there is no quota
    public void keepFilesBelowQuota(long quotaBytes) {
        targetBytes = quotaBytes > 0 ? (long) (TARGET_FRACTION * quotaBytes) : Long.MAX_VALUE;
        engine().setTargetSize(targetBytes);
    }

    /// Runs a task on this loop's thread. Any thread.
    public void run(Runnable task) {
        tasks.put(task);
    }

    /// Releases the disk space of deleted and compacted data. Measures the engine's size again
    /// before it calls `done`. Any thread.
    ///
    /// @param beside the executor that runs the defragmentation on another thread, so that commits
    ///     continue
    public void defragment(Consumer<Runnable> beside, Runnable done) {
        run(() -> {
            StorageEngine current = engine();
            beside.accept(() -> {
                meter.defragment(current);
                run(() -> {
                    measure();
                    done.run();
                });
            });
        });
    }

    /// The engine's size on disk, at most half a second old, or ten at rest. Any thread.
    public StorageEngine.Sizes sizes() {
        return measured.sizes();
    }

    /// See [EngineCommitter#releasedRevision()]. [#sizes()] shows that release, if it is called
    /// afterwards. Any thread.
    public OptionalLong releasedRevision() {
        return measured.releasedRevision();
    }

    /// The engine's garbage, as old as [#sizes()]. Any thread.
    public StorageEngine.Garbage garbage() {
        return meter.garbage().garbage();
    }

    @Override
    public int doWork(long nowNs) {
        long startNs = meter.start();
        int work = committer.doWork(durableLogIndex);
        if (work > 0) {
            meter.committed(startNs);
        }
        if (meter.compacted(committer, startNs)) {
            sync(); // the engine releases the space after it has written the deletions
        }
        work += tasks.drain(1, Runnable::run);
        if (work > 0) {
            apply.wake();
            syncIfDue(nowNs);
            measures.onWork();
        }
        if (nowNs >= syncDueNs) {
            syncByTime();
        }
        if (nowNs >= measures.dueNs()) {
            measure();
            measures.restartAt(nowNs);
        }
        return work;
    }

    @Override
    public long nextDeadlineNs() {
        return Math.min(committer.nextDeadlineNs(), Math.min(syncDueNs, measures.dueNs()));
    }

    /// Called when the member stops. Does not wait for a compaction, because the next start resumes
    /// it.
    @Override
    public void onClose() {
        committer.finishBatches(durableLogIndex);
        sync();
    }

    private void syncIfDue(long nowNs) {
        CommitPoint last = engine().lastCommit();
        // The first commit is synced at once. With an empty engine, a member that has lost its log
        // would look like a new one.
        syncDueNs = last.sequence() == 1 ? nowNs : Math.min(syncDueNs, nowNs + policy.ageNs());
        boolean many = last.consistentIndex() - synced.index() >= policy.entries()
                && nowNs - synced.atNs() >= policy.entriesAgeNs();
        if (many || committer.unsyncedBytes() >= policy.sizeBytes()) {
            synced = new Synced(synced.index(), nowNs);
            sync();
        }
    }

    /// Limits what is lost if the log gets damaged. Releases no part of the log, which members that
    /// are behind may still need.
    private void syncByTime() {
        syncDueNs = Long.MAX_VALUE;
        engine().sync();
        measures.onSync();
    }

    private void sync() {
        syncDueNs = Long.MAX_VALUE;
        long index = committer.sync();
        measures.onSync();
        if (index > synced.index()) {
            synced = new Synced(index, synced.atNs());
            onSync.accept(place(index), sizes().inUseBytes());
        }
    }

    /// Returns the log position up to which the engine is durable. Term and members are read from
    /// the engine; they match the last sync, because only this thread commits.
    private SnapshotMeta place(long index) {
        long term = MetaRows.number(engine().get(Table.META, MetaRows.key(MetaRows.TERM)), 0);
        ConfState members = Optional
                .ofNullable(engine().get(Table.META, MetaRows.key(MetaRows.CONF_STATE)))
                .map(row -> ConfStates.of(ConfStateRow.decode(row))).orElse(ConfState.EMPTY);
        return new SnapshotMeta(index, term, members);
    }

    /// Switches to another engine, which contains a snapshot and is synced. Called on this loop's
    /// thread.
    ///
    /// @param change makes the other engine the member's current one, after the last commit to the
    ///         old one
    public void replaceBy(EngineCommitter other, Runnable change) {
        committer.finishBatches(durableLogIndex);
        change.run();
        committer = other;
        engine().setTargetSize(targetBytes);
        synced = new Synced(engine().lastCommit().consistentIndex(), synced.atNs());
        measured = new Measurement(committer);
    }

    /// Syncs the engine, and measures its size again. Called on this loop's thread.
    public void syncAndMeasure() {
        sync();
        measure();
    }

    private void measure() {
        long beforeBytes = sizes().totalBytes();
        measured = new Measurement(committer);
        meter.garbage().onMeasurement(engine().garbage());
        // An engine that lacks room continues whenever it gets some.
        measures.onMeasurement(sizes().totalBytes() < beforeBytes || garbage().missingBytes() > 0);
    }
}
