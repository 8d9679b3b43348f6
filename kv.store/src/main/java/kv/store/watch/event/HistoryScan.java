package kv.store.watch.event;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.Table;
import kv.store.index.Hit;
import kv.store.range.InconsistentStore;
import kv.store.range.KeyReads;
import kv.store.range.Pins;
import kv.store.range.RangeResult;
import kv.store.rows.PendingBatch;
import kv.store.schema.BigEndian;
import kv.store.schema.RevisionKey;

/// Reads from storage the events that a group of watchers has missed, in one pass over the rows of
/// consecutive revisions. If most rows belong to other keys, it looks up the remaining ones that
/// [the index names][IndexedChanges]. Runs on kvd-watch; one thread.
///
/// 1. Collect the events, until [EventCollector] is full or enough rows have been read.
/// 2. Load the previous key-value pairs, one revision after the other, until events and pairs
///    together have [EventCollector#fullBytes]. The result contains whole revisions; the next scan
///    continues after them.
///
/// During the scan, the revision before the first one is pinned, so that compaction does not remove
/// rows or previous pairs that are still needed.
public final class HistoryScan {

    private static final int MAX_ROWS = 100_000;
    private static final long MAX_READ_BYTES = 64L << 20;

    private final KeyReads reads;
    private final EventFilter filter;
    private final long from;
    private final long maxRevisionBytes;
    private final EventCollector gathering;
    private int rows;
    /// How many of the rows belong to the watched keys.
    private int wantedRows;
    private long readBytes;
    private long lastSeen;
    private long tooLarge;
    private boolean stopped;

    /// The result of a scan.
    public sealed interface Result {
    }

    /// The events of the next revisions.
    ///
    /// @param prevs the previous key-value pairs of the events whose keys are in `keysWithPrev`
    public record Found(EventBatch batch, PrevValues prevs) implements Result {
    }

    /// The events of the first revision need more memory than allowed for one revision.
    public record TooLarge(long revision) implements Result {
    }

    /// The first revision was compacted, or a snapshot has replaced this state and closed its
    /// engine.
    public record Unavailable() implements Result {
    }

    /// @param reads the newest state
    /// @param from the first revision to read
    /// @param maxRevisionBytes limit for the events of one revision with their previous key-value
    ///     pairs
    public HistoryScan(KeyReads reads, EventFilter filter, long from, long maxRevisionBytes) {
        this.reads = reads;
        this.filter = filter;
        this.from = from;
        this.maxRevisionBytes = maxRevisionBytes;
        gathering = new EventCollector(from, maxRevisionBytes);
        lastSeen = from - 1;
    }

    /// Runs the scan.
    ///
    /// @param last the last revision to read, if the state has it
    public Result run(long last) {
        long end = Math.min(last, reads.revision()) + 1;
        Pins pins = reads.pins();
        long pinned = pins.pin(from - 1) ? from - 1 : pins.pin(from) ? from : -1;
        if (pinned < 0) {
            pins.awaitSuccessor();
            return new Unavailable();
        }
        try {
            scan(end);
            if (tooLarge == from) {
                return new TooLarge(from);
            }
            EventBatch batch = gathering.build(stopped ? lastSeen : end - 1);
            return withPrevs(tooLarge == 0 ? batch : until(lastSeen, batch));
        } catch (IllegalStateException closed) {
            if (!pins.retired()) {
                throw closed;
            }
            return new Unavailable();
        } finally {
            pins.unpin(pinned);
        }
    }

    private void scan(long end) {
        List<PendingBatch> batches = reads.rows().batches();
        long pending = end;
        for (PendingBatch batch : batches) {
            pending = Math.min(pending, batch.firstMain());
        }
        if (from < pending) {
            readStored(pending);
        }
        if (!stopped) {
            gathering.expect(EventBatch.pendingBytes(reads, from, filter.keys()::contains));
            reads.rows().forEachPending(from, end - 1, (key, value) ->
                    take(BigEndian.get(key.array(), key.offset()),
                            key.length() == RevisionKey.TOMBSTONE_SIZE, value));
        }
    }

    private void readStored(long end) {
        var indexed = new IndexedChanges(reads, filter.keys());
        long rest = scanStored(from, end, () -> indexed.beatsScan(rows, wantedRows));
        if (rest < end) {
            indexed.list(rest, end)
                    .ifPresentOrElse(this::lookUp, () -> scanStored(rest, end, () -> false));
        }
    }

    /// @param enough ends the scan between two revisions
    /// @return the revision before which `enough` has ended it; otherwise `end`
    private long scanStored(long first, long end, BooleanSupplier enough) {
        long[] rest = {end};
        reads.rows().engine().scan(Table.KEY, RevisionKey.of(first, 0), RevisionKey.of(end, 0),
                (key, value) -> {
                    if (RevisionKey.main(key) != lastSeen && enough.getAsBoolean()) {
                        rest[0] = RevisionKey.main(key);
                        return false;
                    }
                    return takeStored(key, value);
                });
        return rest[0];
    }

    private void lookUp(List<Hit> changes) {
        for (Hit change : changes) {
            byte[] key = RevisionKey.of(change.main(), change.sub(), change.tombstone());
            byte[] value = reads.rows().engine().get(Table.KEY, key);
            if (value == null) {
                throw InconsistentStore.missingRow(change.main(), change.sub());
            }
            if (!takeStored(key, value)) {
                return;
            }
        }
    }

    private boolean takeStored(byte[] key, byte[] value) {
        return take(RevisionKey.main(key), RevisionKey.tombstone(key),
                Slice.of(RangeResult.normalize(value)));
    }

    /// Handles one row.
    ///
    /// @return whether to read the next row
    private boolean take(long revision, boolean deleted, Slice row) {
        if (stopped) {
            return false;
        }
        if (revision != lastSeen && full(revision)) {
            return stopBefore(revision);
        }
        rows++;
        readBytes += row.length();
        lastSeen = revision;
        if (!filter.keys().contains(EventBatch.keyOf(row))) {
            return true;
        }
        wantedRows++;
        if (deleted ? filter.deletions() : filter.puts()) {
            gathering.at(revision).add(revision, deleted, row);
            if (gathering.revisionBytes() > maxRevisionBytes) {
                tooLarge = revision;
                return stopBefore(revision);
            }
        }
        return true;
    }

    private boolean full(long revision) {
        return rows >= MAX_ROWS || readBytes >= MAX_READ_BYTES || !gathering.takes(revision);
    }

    private boolean stopBefore(long revision) {
        stopped = true;
        lastSeen = revision - 1;
        return false;
    }

    private Result withPrevs(EventBatch batch) {
        PrevValues prevs = new PrevValues(batch, reads, null);
        long bytes = 0;
        long bytesBefore = 0;
        long current = -1;
        for (int event = 0; event < batch.size(); event++) {
            long revision = batch.revision(event);
            if (revision != current) {
                if (bytes >= gathering.fullBytes()) {
                    return before(revision, batch, prevs);
                }
                current = revision;
                bytesBefore = bytes;
            }
            bytes += batch.eventBytes(event);
            if (filter.keysWithPrev().contains(batch.key(event))) {
                bytes += prevs.load(event, filter.keysWithPrev());
            }
            if (bytes - bytesBefore > maxRevisionBytes) {
                return revision == from ? new TooLarge(revision) : before(revision, batch, prevs);
            }
        }
        return new Found(batch, prevs);
    }

    /// The events before a revision, with their previous key-value pairs.
    private static Found before(long revision, EventBatch batch, PrevValues prevs) {
        EventBatch kept = until(revision - 1, batch);
        return new Found(kept, prevs.copy(kept, indexes(kept.size()), 0));
    }

    /// Copies the events up to a revision, so that the later ones can be collected.
    private static EventBatch until(long last, EventBatch batch) {
        int size = batch.firstAt(last + 1);
        return batch.copy(indexes(size), 0, size, last);
    }

    private static int[] indexes(int size) {
        return IntStream.range(0, size).toArray();
    }
}
