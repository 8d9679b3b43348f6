package kv.member.consensus;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.consensus.command.CommandPayload;
import kv.raft.model.Entry;
import kv.raft.model.InvariantError;
import kv.raft.model.LogStorage;
import kv.raft.model.Payload;
import kv.raft.model.SnapshotMeta;
import kv.store.wal.WalPosition;

/// The durable log as the Raft core reads it. It has the terms of all entries of the log, and the
/// newest entries, from `floor` on, in memory. Older entries are read from the log segments.
///
/// ```
///   snapshot   first            floor              last
///      |p|     4   5   6   7  |  8   9   10   11   12
///              terms only     |  terms and entries
/// ```
///
/// The oldest applied entries are removed from memory when the limit in bytes is exceeded. So are
/// committed entries, above a higher limit, if they arrive faster than they are applied. Confined
/// to kvd-raft.
public final class LogTail implements LogStorage {

    private static final int FIRST_CAPACITY = 1024;

    private final InitialState initial;
    private final TermRuns terms;
    private long floor;
    private Entry[] ring = new Entry[FIRST_CAPACITY];
    private int head;
    private int held;
    private volatile long heldBytes;
    private SnapshotMeta snapshot;
    private final LoadedEntries loaded;
    private long applied;
    private Limits limits;
    private LongFunction<Optional<InternalRaftRequest>> firstCommand = index -> Optional.empty();

    /// The sizes above which applied entries, and committed ones, leave memory, and the index up
    /// to which no entry is sent.
    private record Limits(long appliedBytes, long backlogBytes, LongSupplier withheld) {
    }

    /// Creates the log of a starting member.
    ///
    /// @param initial the hard state, and the membership at the applied index
    /// @param base the position before the first entry
    /// @param entries all entries after `base`
    /// @param limitBytes limit for applied entries in memory
    public LogTail(
            InitialState initial, SnapshotMeta base, List<Entry> entries, long limitBytes) {
        this.initial = initial;
        this.limits = new Limits(limitBytes, Long.MAX_VALUE, () -> 0);
        this.terms = new TermRuns(base.index(), base.term());
        this.floor = base.index() + 1;
        this.snapshot = base;
        this.applied = base.index();
        this.loaded = new LoadedEntries(limitBytes);
        entries.forEach(this::append);
    }

    /// Creates the log of a starting member, including older entries that are only in the segments.
    ///
    /// @param earlier the older positions at which the term changes, in order; see
    ///     [kv.store.wal.WalContents#earlier()]
    public static LogTail reachingBack(LogTail empty, List<WalPosition> earlier, WalPosition base,
            List<Entry> entries) {
        empty.reachBack(earlier, base);
        entries.forEach(empty::append);
        return empty;
    }

    /// A range of entries to read from the log segments.
    ///
    /// @param from index of the first entry
    /// @param to index after the last entry
    /// @param maxBytes limit for the total size; the first entry may exceed it
    public record Missing(long from, long to, long maxBytes) {
    }

    /// Extends the log to older entries in the segments. Must be called while the log is empty.
    /// Afterwards the log begins after the first of the positions in `terms`.
    ///
    /// @param terms positions where the term changes, in order
    /// @param last the newest entry that is not in memory
    private void reachBack(List<WalPosition> terms, WalPosition last) {
        if (terms.isEmpty()) {
            return;
        }
        WalPosition first = terms.getFirst();
        boolean whole = first.index() == 1;
        this.terms.beginAt(whole ? 0 : first.index(), whole ? 0 : first.term());
        for (WalPosition change : terms) {
            if (change.index() > this.terms.base()) {
                this.terms.append(change.index(), change.term());
            }
        }
        if (last.index() > this.terms.base()) {
            this.terms.append(last.index(), last.term());
        }
    }

    /// Appends committed entries that are only in the segments. Must be called while no entry is in
    /// memory.
    ///
    /// @param positions the first entry of each term, and the last one
    void appendOnDisk(List<WalPosition> positions) {
        for (WalPosition position : positions) {
            terms.append(position.index(), position.term());
            floor = position.index() + 1;
        }
    }

    /// Returns the range that [#entries(long, long, long)] did not find in memory since the last
    /// call; null if there is none.
    public Missing takeMissing() {
        return loaded.takeWanted();
    }

    /// Called with the entries that were read from the segments; empty if they no longer exist.
    public void loaded(List<Entry> entries) {
        loaded.add(entries);
        if (entries.isEmpty()) {
            // Entries that are not yet applied are still in the segments.
            terms.compact(Math.clamp(applied, terms.base(), floor - 1));
        }
    }

    @Override
    public InitialState initialState() {
        return initial;
    }

    @Override
    public long firstIndex() {
        return terms.base() + 1;
    }

    @Override
    public long lastIndex() {
        return terms.last();
    }

    @Override
    public long term(long index) {
        return terms.term(index);
    }

    @Override
    public Slice entries(long from, long to, long maxBytes) {
        if (from < firstIndex()) {
            return new Compacted();
        }
        if (from < floor) {
            return readBack(from, Math.min(to, floor), maxBytes);
        }
        int count = (int) (to - from);
        long bytes = 0;
        for (int i = 0; i < count; i++) {
            bytes += at(from + i).sizeBytes();
            if (bytes > maxBytes && i > 0) {
                count = i;
            }
        }
        Entry[] slice = new Entry[count];
        for (int i = 0; i < count; i++) {
            slice[i] = at(from + i);
        }
        return new Loaded(Arrays.asList(slice));
    }

    private Slice readBack(long from, long to, long maxBytes) {
        List<Entry> found = loaded.find(from, to, maxBytes);
        if (!found.isEmpty()) {
            return new Loaded(found);
        }
        loaded.want(new Missing(from, to, maxBytes));
        return new NotLoaded();
    }

    @Override
    public SnapshotMeta snapshot() {
        return snapshot;
    }

    /// Appends durable entries. They may replace the end of the log.
    public void append(List<Entry> entries) {
        for (Entry entry : entries) {
            append(entry);
        }
    }

    /// Index of the newest entry that is reported as applied.
    long appliedIndex() {
        return applied;
    }

    /// Removes applied entries from memory while the limit is exceeded.
    public void applied(long index) {
        applied = Math.max(applied, index);
        evict(index, limits.appliedBytes());
        dropWithheld();
    }

    /// Hides the entries up to an index from the Raft core as soon as they are applied, so that it
    /// sends a snapshot in their place. They stay in the segments.
    public void withhold(LongSupplier lastIndex) {
        limits = new Limits(limits.appliedBytes(), limits.backlogBytes(), lastIndex);
        dropWithheld();
    }

    /// Sets the command with which a leader begins its term, by the index at which its log ends.
    public void beginTermsWith(LongFunction<Optional<InternalRaftRequest>> command) {
        firstCommand = command;
    }

    @Override
    public Payload firstPayloadAfter(long lastIndex) {
        return firstCommand.apply(lastIndex).<Payload>map(CommandPayload::of).orElse(Payload.EMPTY);
    }

    private void dropWithheld() {
        long last = limits.withheld().getAsLong();
        if (last > terms.base() && last <= applied) {
            // The sender of a snapshot takes the configuration from the state.
            compact(new SnapshotMeta(last, term(last), snapshot.confState()));
        }
    }

    /// Sets the size above which [#committed] removes entries. There is no limit by default.
    public void limitBacklog(long bytes) {
        limits = new Limits(limits.appliedBytes(), bytes, limits.withheld());
    }

    /// Removes committed entries from memory while too many wait to be applied. They are read from
    /// the segments when it is their turn.
    public void committed(long index) {
        evict(index, limits.backlogBytes());
    }

    private void evict(long index, long maxBytes) {
        while (heldBytes > maxBytes && floor <= index) {
            dropFirst();
        }
    }

    /// Removes all entries up to `to`, which is applied. They may no longer be in the segments.
    public void compact(SnapshotMeta to) {
        if (to.index() <= terms.base()) {
            return;
        }
        while (floor <= to.index()) {
            dropFirst();
        }
        terms.compact(to.index());
        snapshot = to;
    }

    /// Replaces all entries by a snapshot.
    public void beginAnew(SnapshotMeta at) {
        while (held > 0) {
            dropFirst();
        }
        terms.beginAt(at.index(), at.term());
        floor = at.index() + 1;
        snapshot = at;
        applied = at.index();
        loaded.forgetWanted();
    }

    /// Size of the entries in memory, in bytes. Any thread.
    public long heldBytes() {
        return heldBytes + loaded.heldBytes();
    }

    private void append(Entry entry) {
        long index = entry.index();
        if (index > lastIndex() + 1 || index < firstIndex()) {
            throw new InvariantError("entry " + index + " appended to a log from "
                    + firstIndex() + " to " + lastIndex());
        }
        while (held > 0 && floor + held > index) {
            dropLast();
        }
        if (held == 0) {
            floor = index;
        }
        terms.append(index, entry.term());
        if (held == ring.length) {
            grow();
        }
        ring[(head + held) & (ring.length - 1)] = entry;
        held++;
        heldBytes += entry.sizeBytes();
    }

    private Entry at(long index) {
        return ring[(head + (int) (index - floor)) & (ring.length - 1)];
    }

    private void dropFirst() {
        heldBytes -= ring[head].sizeBytes();
        ring[head] = null;
        head = (head + 1) & (ring.length - 1);
        held--;
        floor++;
    }

    private void dropLast() {
        int last = (head + held - 1) & (ring.length - 1);
        heldBytes -= ring[last].sizeBytes();
        ring[last] = null;
        held--;
    }

    private void grow() {
        Entry[] larger = new Entry[ring.length * 2];
        for (int i = 0; i < held; i++) {
            larger[i] = ring[(head + i) & (ring.length - 1)];
        }
        ring = larger;
        head = 0;
    }
}
