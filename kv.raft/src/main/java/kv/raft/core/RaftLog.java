package kv.raft.core;

import java.util.List;
import kv.raft.model.Entry;
import kv.raft.model.EntryId;
import kv.raft.model.InvariantError;
import kv.raft.model.LogStorage;
import kv.raft.model.LogStorage.Compacted;
import kv.raft.model.LogStorage.Loaded;
import kv.raft.model.LogStorage.NotLoaded;
import kv.raft.model.LogStorage.Slice;
import kv.raft.model.Payload;
import kv.raft.model.SnapshotMeta;

/// The complete log: the durable entries in [LogStorage], followed by those that are not yet
/// written. Confined to the raft thread.
///
/// - `applied <= handedOut <= min(commit, durable)`, or a snapshot is pending.
/// - `commit` never decreases, and no entry at or below it is ever replaced (Raft §5.4).
/// - Entries that are also in the unstable part are never read from the storage: it may still
///   return entries that a pending write replaces.
final class RaftLog {

    private static final long SCAN_BYTES = 1 << 20;

    private final LogStorage storage;
    private final UnstableLog unstable;
    private final long applyingBytesLimit;
    private final ByteQueue applying = new ByteQueue();
    private long commit;
    private long handedOut;
    private long applied;
    private long restored;
    private boolean loading;

    RaftLog(LogStorage storage, long commit, long applied, long applyingBytesLimit) {
        this.storage = storage;
        this.unstable = new UnstableLog(storage.lastIndex() + 1);
        this.applyingBytesLimit = applyingBytesLimit;
        // Applied entries are committed, even if the commit index on disk is older.
        this.commit = Math.max(commit, applied);
        this.applied = applied;
        this.handedOut = applied;
        InvariantError.check(this.commit <= lastIndex(),
                "commit " + this.commit + " is beyond the last entry " + lastIndex());
        InvariantError.check(applied + 1 >= storage.firstIndex(),
                "entries after applied " + applied + " begin at " + storage.firstIndex());
    }

    long firstIndex() {
        return unstable.hasSnapshot() ? unstable.snapshot().index() + 1 : storage.firstIndex();
    }

    long lastIndex() {
        return unstable.lastIndex();
    }

    /// The content of the entry with which a leader begins its term.
    Payload firstPayload() {
        return storage.firstPayloadAfter(lastIndex());
    }

    /// Index of the newest log entry that is durable on this member.
    long durableIndex() {
        return unstable.hasSnapshot() ? unstable.snapshot().index() - 1 : unstable.offset() - 1;
    }

    long commit() {
        return commit;
    }

    long applied() {
        return applied;
    }

    EntryId lastId() {
        long last = lastIndex();
        return new EntryId(term(last), last);
    }

    /// Term of an entry, or [LogStorage#UNKNOWN_TERM] if the log does not contain it.
    long term(long index) {
        if (index > lastIndex() || index < firstIndex() - 1) {
            return LogStorage.UNKNOWN_TERM;
        }
        if (index >= unstable.offset()) {
            return unstable.get(index).term();
        }
        return unstable.hasSnapshot() ? unstable.snapshot().term() : storage.term(index);
    }

    boolean matches(EntryId id) {
        return term(id.index()) == id.term();
    }

    /// Whether a log with this last entry is at least as up to date as this one, so that it
    /// contains all committed entries (Raft §5.4.1).
    boolean isUpToDate(EntryId last) {
        EntryId mine = lastId();
        return last.term() > mine.term()
                || last.term() == mine.term() && last.index() >= mine.index();
    }

    /// The newest entry at or before `index` whose term is at most `term`. The entries after it
    /// have higher terms, so they cannot match a log that has `term` at `index`.
    EntryId newestUpTo(long index, long term) {
        long at = Math.min(index, lastIndex());
        long found = term(at);
        while (at >= firstIndex() && found > term) {
            at--;
            found = term(at);
        }
        return new EntryId(Math.max(found, 0), at);
    }

    /// Appends an entry that this member has created as the leader.
    void append(Entry entry) {
        unstable.append(entry);
    }

    /// Adds entries from a leader, which follow an entry that matches. Existing entries with the
    /// same term stay; the first one that differs is replaced, with all after it (Raft §5.3).
    /// Returns the first index that changed, 0 if none did.
    long merge(List<Entry> entries) {
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            if (term(entry.index()) != entry.term()) {
                replaceFrom(entries, i);
                return entry.index();
            }
        }
        return 0;
    }

    private void replaceFrom(List<Entry> entries, int start) {
        long index = entries.get(start).index();
        if (index <= commit) {
            throw new InvariantError(
                    "entry " + index + " conflicts with the log, committed up to " + commit);
        }
        unstable.truncateFrom(index);
        for (int i = start; i < entries.size(); i++) {
            unstable.append(entries.get(i));
        }
    }

    /// Returns the entries from `from` on: as many as fit into `maxBytes`, but at least one.
    Slice entries(long from, long maxBytes) {
        if (from < firstIndex()) {
            return new Compacted();
        }
        if (from < unstable.offset()) {
            return storage.entries(from, unstable.offset(), maxBytes);
        }
        long to = from;
        long bytes = 0;
        while (to <= lastIndex()) {
            bytes += unstable.get(to).sizeBytes();
            if (bytes > maxBytes && to > from) {
                break;
            }
            to++;
        }
        return new Loaded(unstable.slice(from, to));
    }

    /// The newest snapshot that can be sent to a peer; [SnapshotMeta#NONE] if there is none yet.
    SnapshotMeta snapshot() {
        return unstable.hasSnapshot() ? unstable.snapshot() : storage.snapshot();
    }

    /// Advances the commit index. Returns whether it has changed.
    boolean commitTo(long index) {
        if (index <= commit) {
            return false;
        }
        if (index > lastIndex()) {
            throw new InvariantError(
                    "told to commit " + index + " beyond the last entry " + lastIndex());
        }
        commit = index;
        return true;
    }

    /// Replaces the log by a snapshot.
    void restore(SnapshotMeta meta) {
        unstable.restore(meta);
        commit = meta.index();
        handedOut = meta.index();
        restored = meta.index();
        loading = false;
    }

    /// Whether the state machine is still applying entries that a newly installed snapshot already
    /// contains.
    boolean isBehindSnapshot() {
        return applied < restored;
    }

    boolean hasPendingSnapshot() {
        return unstable.hasSnapshot();
    }

    boolean hasUnwritten() {
        return unstable.hasUntaken();
    }

    List<Entry> takeEntries() {
        return unstable.takeEntries();
    }

    SnapshotMeta takeSnapshot() {
        return unstable.takeSnapshot();
    }

    void stableTo(long index) {
        unstable.stableTo(index);
    }

    void snapshotStable(long index) {
        unstable.snapshotStable(index);
    }

    /// Whether there are committed entries to apply, and the byte limit for entries being applied
    /// allows more.
    boolean hasCommitted() {
        return !loading && applying.totalBytes() < applyingBytesLimit && holdsCommitted();
    }

    /// Whether there are committed entries that could be applied, but were not handed out.
    boolean holdsCommitted() {
        return handedOut < Math.min(commit, durableIndex());
    }

    /// Returns the next committed entries to apply; none if the storage must load them first.
    List<Entry> takeCommitted() {
        if (!hasCommitted()) {
            return List.of();
        }
        long end = Math.min(commit, durableIndex()) + 1;
        long room = applyingBytesLimit - applying.totalBytes();
        return switch (storage.entries(handedOut + 1, end, room)) {
            case Loaded loaded -> handOut(loaded.entries());
            case NotLoaded loaded -> {
                loading = true;
                yield List.of();
            }
            case Compacted compacted -> throw new InvariantError(
                    "entry " + (handedOut + 1) + " was compacted before it was applied");
        };
    }

    private List<Entry> handOut(List<Entry> entries) {
        long bytes = 0;
        for (int i = 0; i < entries.size(); i++) {
            bytes += entries.get(i).sizeBytes();
        }
        long last = entries.getLast().index();
        InvariantError.check(entries.getFirst().index() == handedOut + 1,
                "entries to apply must be consecutive");
        applying.add(last, bytes);
        handedOut = last;
        return entries;
    }

    void loaded() {
        loading = false;
    }

    /// Called when all entries up to this index are applied.
    void appliedTo(long index) {
        if (index > handedOut) {
            throw new InvariantError(
                    "applied " + index + " is beyond the last entry to apply, " + handedOut);
        }
        applied = Math.max(applied, index);
        applying.releaseTo(index);
    }

    /// Whether a change of membership is committed but not applied. If entries are not loaded, the
    /// result is true, because they may contain one.
    boolean hasUnappliedConfChange() {
        long next = applied + 1;
        while (next <= commit) {
            if (!(entries(next, SCAN_BYTES) instanceof Loaded loaded)) {
                return true;
            }
            for (Entry entry : loaded.entries()) {
                if (entry.index() <= commit && entry.kind().changesMembership()) {
                    return true;
                }
            }
            next += loaded.entries().size();
        }
        return false;
    }
}
