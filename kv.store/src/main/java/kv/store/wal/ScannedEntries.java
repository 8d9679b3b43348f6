package kv.store.wal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// The consecutive entries that a [LogScan] has found after its position. Used by one thread.
///
/// When the entries exceed a memory limit, the oldest committed ones are dropped from memory and
/// stay only on disk. Their terms are kept, and so are membership changes, which a start needs
/// before it applies anything.
final class ScannedEntries {

    /// Heap memory that an entry takes in addition to its data.
    private static final int OBJECT_BYTES = 64;

    private final long maxBytes;
    private final ArrayDeque<EncodedEntry> held = new ArrayDeque<>();
    private final List<EncodedEntry> leftConfChanges = new ArrayList<>();
    /// The first entry of each term among those that are left on disk.
    private final List<WalPosition> leftTerms = new ArrayList<>();
    private long left;
    private long heldBytes;

    ScannedEntries(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /// Number of entries, in memory or not.
    long size() {
        return left + held.size();
    }

    /// Adds the next entry.
    ///
    /// @param commit the commit index that the log has recorded so far
    void add(EncodedEntry entry, long commit) {
        held.add(entry);
        heldBytes += heapBytes(entry);
        committed(commit);
    }

    /// Drops the oldest entries from memory, up to this commit index, until the memory limit is
    /// met.
    void committed(long commit) {
        while (heldBytes > maxBytes && held.peek().index() <= commit) {
            EncodedEntry oldest = held.remove();
            heldBytes -= heapBytes(oldest);
            left++;
            if (leftTerms.isEmpty() || leftTerms.getLast().term() != oldest.term()) {
                leftTerms.add(new WalPosition(oldest.index(), oldest.term()));
            }
            if (oldest.type() == RecordContents.CONF_CHANGE) {
                leftConfChanges.add(oldest);
            }
        }
    }

    /// Keeps the first `count` entries, and removes the rest.
    void truncate(long count) {
        while (!held.isEmpty() && size() > count) {
            heldBytes -= heapBytes(held.removeLast());
        }
        if (left > count) {
            long end = leftTerms.getFirst().index() + count;
            leftTerms.removeIf(first -> first.index() >= end);
            leftConfChanges.removeIf(change -> change.index() >= end);
            left = count;
        }
    }

    /// The term of the scanned entry at this index, whether it is in memory or only on disk.
    long term(long index) {
        if (!held.isEmpty() && index >= held.peek().index()) {
            return held.stream().skip(index - held.peek().index()).findFirst().orElseThrow().term();
        }
        return leftTerms.reversed().stream().filter(first -> first.index() <= index)
                .findFirst().orElseThrow().term();
    }

    /// The entries in memory, in order.
    List<EncodedEntry> inMemory() {
        List<EncodedEntry> entries = new ArrayList<>(leftConfChanges);
        entries.addAll(held);
        return entries;
    }

    /// The positions that summarize the entries left on disk: the first entry of each term, and the
    /// last entry.
    List<WalPosition> leftOnDisk() {
        List<WalPosition> positions = new ArrayList<>(leftTerms);
        long last = left == 0 ? 0 : leftTerms.getFirst().index() + left - 1;
        if (left > 0 && last > leftTerms.getLast().index()) {
            positions.add(new WalPosition(last, leftTerms.getLast().term()));
        }
        return positions;
    }

    private static long heapBytes(EncodedEntry entry) {
        return entry.content().length + OBJECT_BYTES;
    }
}
