package kv.member.consensus;

import java.util.ArrayDeque;
import java.util.List;
import kv.raft.model.Entry;

/// A cache of entries that were read from log segments for members that are behind. It contains the
/// results of the latest reads. The entries are applied, so they never change. Confined to
/// kvd-raft.
final class LoadedEntries {

    private static final int MAX_SLICES = 8;

    private final long maxBytes;
    private final ArrayDeque<List<Entry>> slices = new ArrayDeque<>();
    private volatile long heldBytes;
    private LogTail.Missing missing;
    private boolean reading;

    /// @param maxBytes limit for all slices; the newest one may exceed it
    LoadedEntries(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /// Notes that a range must be read, unless a read is under way.
    void want(LogTail.Missing range) {
        if (!reading) {
            missing = range;
        }
    }

    /// Returns the range to read now; null if there is none.
    LogTail.Missing takeWanted() {
        LogTail.Missing taken = missing;
        reading |= taken != null;
        missing = null;
        return taken;
    }

    void forgetWanted() {
        missing = null;
    }

    /// Size of all slices. Any thread.
    long heldBytes() {
        return heldBytes;
    }

    /// Ends a read.
    ///
    /// @param entries consecutive entries; empty if they no longer exist
    void add(List<Entry> entries) {
        reading = false;
        if (entries.isEmpty()) {
            return;
        }
        slices.addFirst(entries);
        heldBytes += sizeBytes(entries);
        while (slices.size() > MAX_SLICES || slices.size() > 1 && heldBytes > maxBytes) {
            heldBytes -= sizeBytes(slices.removeLast());
        }
    }

    private static long sizeBytes(List<Entry> entries) {
        return entries.stream().mapToLong(Entry::sizeBytes).sum();
    }

    /// Finds consecutive entries, beginning with `from`: as many as are cached and fit into
    /// `maxBytes`, but at least one.
    ///
    /// @return the entries; empty if the entry `from` is not cached
    List<Entry> find(long from, long to, long maxBytes) {
        for (List<Entry> slice : slices) {
            long first = slice.getFirst().index();
            if (from >= first && from < first + slice.size()) {
                int start = (int) (from - first);
                int end = (int) Math.min(slice.size(), to - first);
                return slice.subList(start, fit(slice, start, end, maxBytes));
            }
        }
        return List.of();
    }

    private static int fit(List<Entry> slice, int start, int end, long maxBytes) {
        long bytes = 0;
        int next = start;
        while (next < end) {
            bytes += slice.get(next).sizeBytes();
            if (bytes > maxBytes && next > start) {
                return next;
            }
            next++;
        }
        return next;
    }
}
