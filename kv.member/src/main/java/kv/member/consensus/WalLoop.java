package kv.member.consensus;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import kv.member.cluster.ConfStates;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.WindowSize;
import kv.member.log.Log;
import kv.member.loop.Loop;
import kv.member.loop.Mailbox;
import kv.member.loop.Stopwatch;
import kv.member.loop.SustainedDuration;
import kv.member.loop.Wakeup;
import kv.raft.model.Entry;
import kv.raft.model.EntryKind;
import kv.raft.model.HardState;
import kv.raft.model.Payload;
import kv.raft.model.Ready;
import kv.raft.model.SnapshotMeta;
import kv.store.wal.EncodedEntry;
import kv.store.wal.Wal;
import kv.store.wal.WalSnapshot;
import kv.store.wal.WalState;

/// Owns the log segments, on `kvd-wal`: writes the output of the raft loop in order, with one sync
/// for all waiting writes, and reports what is durable.
///
/// Any thread may read [#durableIndex()].
public final class WalLoop implements Loop {

    private static final Log LOG = Log.of(WalLoop.class);
    private static final int MAX_WRITES = 256;
    private static final byte[] NO_BYTES = {};

    private final Wal wal;
    private final Consumer<RaftEvent> raft;
    private final Stopwatch writes;
    private final SyncMeter syncs;
    private final Mailbox<WalTask> tasks;
    private final ArrayList<EncodedEntry> encoded = new ArrayList<>();
    private boolean mustSync;
    private boolean reportsCommit;
    private int spareSegments;
    private long sequence;
    private volatile long durableIndex;
    /// Odd during a batch.
    private volatile long phase;

    /// A task for this loop.
    private sealed interface WalTask {
    }

    private record Write(Ready.Persist write) implements WalTask {
    }

    private record SyncCommit(WalState state) implements WalTask {
    }

    private record Read(long from, long to, long maxBytes, Consumer<List<EncodedEntry>> receiver)
            implements WalTask {
    }

    private record Mark(WalSnapshot snapshot, long releaseBelow) implements WalTask {
    }

    /// Measures the syncs, and logs slow ones with etcd's line and threshold.
    private static final class SyncMeter {

        private static final Duration SLOW = Duration.ofSeconds(1);
        private static final long LOG_INTERVAL_NS = Duration.ofSeconds(10).toNanos();

        private final Stopwatch syncs;
        private final SustainedDuration smallSyncs = new SustainedDuration();
        private long syncedBytes;
        private long logDueNs;

        SyncMeter(Stopwatch syncs) {
            this.syncs = syncs;
            logDueNs = syncs.start();
        }

        void stop(long startNs, long writtenBytes) {
            long tookNs = syncs.stop(startNs);
            if (writtenBytes - syncedBytes <= WindowSize.USUAL_BYTES) {
                smallSyncs.add(tookNs);
            }
            syncedBytes = writtenBytes;
            long endNs = startNs + tookNs;
            if (tookNs > SLOW.toNanos() && endNs - logDueNs >= 0) {
                logDueNs = endNs + LOG_INTERVAL_NS;
                LOG.warn("slow fdatasync",
                        "took", Duration.ofNanos(tookNs), "expected-duration", SLOW);
            }
        }
    }

    /// @param raft receives events when writes are durable
    /// @param writes measures the writes before a sync
    /// @param syncs measures each sync
    public WalLoop(Wal wal, Consumer<RaftEvent> raft, Stopwatch writes, Stopwatch syncs,
            Wakeup wakeup) {
        this.wal = wal;
        this.raft = raft;
        this.writes = writes;
        this.syncs = new SyncMeter(syncs);
        this.tasks = new Mailbox<>(wakeup);
        this.durableIndex = wal.lastIndex();
    }

    /// Writes to the log, in the order of the calls. Any thread.
    public void write(Ready.Persist write) {
        tasks.put(new Write(write));
    }

    /// Writes the commit index and syncs it. Any thread.
    public void syncCommit(HardState state) {
        tasks.put(new SyncCommit(record(state)));
    }

    private static WalState record(HardState state) {
        return new WalState(state.term(), state.vote(), state.commit());
    }

    /// Records in the log that all entries up to `at` are durable in the storage engine, and
    /// deletes the segments that contain only entries up to `releaseBelow`. Any thread.
    public void mark(SnapshotMeta at, long releaseBelow) {
        tasks.put(new Mark(record(at), releaseBelow));
    }

    private static WalSnapshot record(SnapshotMeta at) {
        return new WalSnapshot(at.index(), at.term(), ConfStates.encode(at.confState()));
    }

    /// Reads entries for a member that is behind. Any thread.
    public void read(LogTail.Missing missing) {
        read(missing.from(), missing.to(), missing.maxBytes(),
                entries -> raft.accept(new RaftEvent.Loaded(decode(entries))));
    }

    /// Reads entries as [Wal#read] does, and passes them on in a turn of this loop. Any thread.
    public void read(long from, long to, long maxBytes, Consumer<List<EncodedEntry>> receiver) {
        tasks.put(new Read(from, to, maxBytes, receiver));
    }

    /// Keeps so many segments beyond those that the member needs. Called before the loop runs.
    public void keepSpareSegments(int count) {
        spareSegments = count;
    }

    /// Number of bytes written since the start. Any thread.
    public long writtenBytes() {
        return wal.writtenBytes();
    }

    /// Index of the newest durable entry. Any thread.
    public long durableIndex() {
        return durableIndex;
    }

    /// How long a sync takes at present. Syncs of many bytes do not count, because they measure the
    /// disk's throughput. Any thread.
    public long syncNs() {
        return syncs.smallSyncs.ns();
    }

    /// A number for the batch that is being written; 0 between two batches. Any thread.
    public long currentBatch() {
        long now = phase;
        return now % 2 == 0 ? 0 : now;
    }

    @Override
    public int doWork(long nowNs) {
        int taken = tasks.drain(MAX_WRITES, this::take);
        if (taken > 0) {
            finishBatch();
            phase = phase + 1;
        }
        return taken;
    }

    @Override
    public void onClose() {
        tasks.drain(Integer.MAX_VALUE, this::take);
        phase = phase | 1;
        mustSync = true;
        finishBatch();
        wal.close();
        phase = phase + 1;
    }

    private void take(WalTask task) {
        if (phase % 2 == 0) {
            phase = phase + 1;
        }
        switch (task) {
            case Write(Ready.Persist write) -> append(write);
            case SyncCommit(WalState state) -> {
                wal.append(List.of(), state);
                mustSync = true;
                reportsCommit = true;
            }
            case Read(long from, long to, long maxBytes, Consumer<List<EncodedEntry>> receiver) ->
                    receiver.accept(wal.read(from, to, maxBytes));
            case Mark(WalSnapshot snapshot, long releaseBelow) -> {
                finishBatch();
                wal.saveSnapshot(snapshot);
                wal.releaseBelow(releaseBelow, spareSegments);
                LOG.info("saved snapshot to disk", "snapshot-index", snapshot.index());
            }
        }
    }

    private void append(Ready.Persist write) {
        if (!write.snapshot().isNone()) {
            finishBatch();
            wal.beginAnew(record(write.snapshot()));
            durableIndex = wal.lastIndex();
        }
        for (Entry entry : write.entries()) {
            encoded.add(encode(entry));
        }
        WalState state = write.change() == Ready.HardStateChange.NONE
                ? null : record(write.hardState());
        wal.append(encoded, state);
        encoded.clear();
        mustSync |= write.mustSync();
        sequence = write.sequence();
    }

    private void finishBatch() {
        if (mustSync) {
            long startNs = writes.start();
            wal.write();
            long writtenNs = startNs + writes.stop(startNs);
            wal.sync();
            syncs.stop(writtenNs, wal.writtenBytes());
            mustSync = false;
            durableIndex = wal.lastIndex();
        }
        if (reportsCommit) {
            raft.accept(new RaftEvent.CommitDurable(wal.commitIndex()));
            reportsCommit = false;
        }
        if (sequence > 0) {
            raft.accept(new RaftEvent.Persisted(sequence));
            sequence = 0;
        }
    }

    private static EncodedEntry encode(Entry entry) {
        return EncodedEntry.of(entry.index(), entry.term(), entry.kind().ordinal(),
                bytes(entry.payload()));
    }

    private static byte[] bytes(Payload payload) {
        return payload instanceof CommandPayload command ? command.bytes() : NO_BYTES;
    }

    /// Converts entries of the log to those of the Raft core.
    public static List<Entry> decode(List<EncodedEntry> stored) {
        List<Entry> entries = new ArrayList<>(stored.size());
        for (EncodedEntry entry : stored) {
            Payload payload = entry.content().length == 0
                    ? Payload.EMPTY : CommandPayload.ofBytes(entry.content());
            entries.add(new Entry(entry.term(), entry.index(),
                    EntryKind.values()[entry.type()], payload));
        }
        return entries;
    }
}
