package kv.raft.model;

import java.util.List;

/// The durable part of the log, for reading. The core returns new entries in [Ready]; the caller
/// writes them and makes them readable here *before* it reports them as durable.
///
/// Called on the raft thread only, during calls to `RaftNode`; must not block. For entries that are
/// not in memory, return [NotLoaded] and load them in the background.
///
/// ```
///   compacted            first        last
///   x  x  x  x  |p|      4  5  6  7  8  9        p = firstIndex - 1: its term is still known
/// ```
public interface LogStorage {

    /// Result of [#term(long)] for an index outside its range.
    long UNKNOWN_TERM = -1;

    /// State at start: the last hard state that was written, and the membership *at the applied
    /// index* that is passed to the new node. Called once.
    InitialState initialState();

    /// Index of the oldest entry in the log; `lastIndex() + 1` if the log is empty.
    long firstIndex();

    /// Index of the newest durable entry, or of the snapshot if there is none after it; 0 for a new
    /// log.
    long lastIndex();

    /// Term of an entry from `firstIndex() - 1` to `lastIndex()`, else [#UNKNOWN_TERM]. Always
    /// known for these, even if the entry is not loaded; `term(0)` is 0 in a log that begins at 1.
    long term(long index);

    /// Entries from `from` (inclusive) to `to` (exclusive), in order, as many as fit into
    /// `maxBytes` by [Entry#sizeBytes()] but at least one. The list is not changed afterwards.
    Slice entries(long from, long to, long maxBytes);

    /// A snapshot that the caller can send to a peer now, or [SnapshotMeta#NONE]; then the core
    /// asks again later. Its index is at least `firstIndex() - 1`.
    SnapshotMeta snapshot();

    /// The content of the entry with which a leader begins its term, if its log ends at this index.
    default Payload firstPayloadAfter(long lastIndex) {
        return Payload.EMPTY;
    }

    /// What a new node reads from the storage at start.
    record InitialState(HardState hardState, ConfState confState) {}

    /// The result of reading entries: loaded, not in memory, or removed.
    sealed interface Slice {}

    /// At least one entry, beginning with the requested index.
    record Loaded(List<Entry> entries) implements Slice {}

    /// The entries exist and are being loaded; the caller reports that with
    /// `RaftNode.entriesLoaded()`.
    record NotLoaded() implements Slice {}

    /// The first requested entry was removed by compaction.
    record Compacted() implements Slice {}
}
