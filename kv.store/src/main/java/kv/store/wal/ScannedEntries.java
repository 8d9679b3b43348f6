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
    private static final int ENTRY_OVERHEAD_BYTES = 64;

    private final long maxBytes;
    private final ArrayDeque<EncodedEntry> heldEntries = new ArrayDeque<>();
    private final List<EncodedEntry> onDiskConfChanges = new ArrayList<>();
    /// The first entry of each term among those that are left on disk.
    private final List<WalPosition> onDiskTermStarts = new ArrayList<>();
    private long onDiskCount;
    private long heldBytes;

    ScannedEntries(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /// Number of entries, in memory or not.
    long size() {
        return onDiskCount + heldEntries.size();
    }

    /// Adds the next entry.
    ///
    /// @param commit the commit index that the log has recorded so far
    void add(EncodedEntry entry, long commit) {
        heldEntries.add(entry);
        heldBytes += heapBytes(entry);
        evictCommitted(commit);
    }

    /// Drops the oldest entries from memory, up to this commit index, until the memory limit is
    /// met.
    void evictCommitted(long commit) {
        while (heldBytes > maxBytes && heldEntries.peek().index() <= commit) {
            EncodedEntry oldest = heldEntries.remove();
            heldBytes -= heapBytes(oldest);
            onDiskCount++;
            if (onDiskTermStarts.isEmpty() || onDiskTermStarts.getLast().term() != oldest.term()) {
                onDiskTermStarts.add(new WalPosition(oldest.index(), oldest.term()));
            }
            if (oldest.type() == RecordContents.CONF_CHANGE) {
                onDiskConfChanges.add(oldest);
            }
        }
    }

    /// Keeps the first `count` entries, and removes the rest.
    void truncate(long count) {
        while (!heldEntries.isEmpty() && size() > count) {
            heldBytes -= heapBytes(heldEntries.removeLast());
        }
        if (onDiskCount > count) {
            long end = onDiskTermStarts.getFirst().index() + count;
            onDiskTermStarts.removeIf(first -> first.index() >= end);
            onDiskConfChanges.removeIf(change -> change.index() >= end);
            onDiskCount = count;
        }
    }

    /// The term of the scanned entry at this index, whether it is in memory or only on disk.
    long term(long index) {
        if (!heldEntries.isEmpty() && index >= heldEntries.peek().index()) {
            return heldEntries.stream().skip(index - heldEntries.peek().index()).findFirst()
                    .orElseThrow().term();
        }
        return onDiskTermStarts.reversed().stream().filter(first -> first.index() <= index)
                .findFirst().orElseThrow().term();
    }

    /// The entries in memory, in order.
    List<EncodedEntry> inMemory() {
        List<EncodedEntry> entries = new ArrayList<>(onDiskConfChanges);
        entries.addAll(heldEntries);
        return entries;
    }

    /// The positions that summarize the entries left on disk: the first entry of each term, and the
    /// last entry.
    List<WalPosition> onDiskPositions() {
        List<WalPosition> positions = new ArrayList<>(onDiskTermStarts);
        long last = onDiskCount == 0 ? 0 : onDiskTermStarts.getFirst().index() + onDiskCount - 1;
        if (onDiskCount > 0 && last > onDiskTermStarts.getLast().index()) {
            positions.add(new WalPosition(last, onDiskTermStarts.getLast().term()));
        }
        return positions;
    }

    private static long heapBytes(EncodedEntry entry) {
        return entry.content().length + ENTRY_OVERHEAD_BYTES;
    }
}
