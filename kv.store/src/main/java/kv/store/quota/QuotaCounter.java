package kv.store.quota;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import kv.store.index.Hit;
import kv.store.range.KeyReads;

/// Keeps the [QuotaTable] and the usage of its prefixes up to date. Owned by kvd-apply, except
/// where a method says otherwise.
///
/// The usage changes with each applied key, before the write is acknowledged. So only writes in
/// flight can overshoot a quota, however busy the member is.
public final class QuotaCounter {
    private static final int ENTRIES_PER_SLICE = 4_096;
    /// The heap of a definition with the longest prefix, with its usage, allowance and metrics.
    private static final long DEFINITION_HEAP_BYTES = 5 << 10;

    private final DefinitionReader definitions = new DefinitionReader();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private boolean definitionsChanged = true;
    private volatile boolean started;
    private volatile boolean counting = true;
    private volatile QuotaTable table = QuotaTable.UNREAD;

    /// Is called on kvd-apply, and must not block.
    @FunctionalInterface
    public interface Listener {
        /// Called for a new table, and with the same table twice when a count begins or ends.
        void onQuotas(QuotaTable before, QuotaTable now);
    }

    /// Lets the counting begin. A member calls this once it serves, so that quotas do not delay its
    /// start; the offline tools never do. Any thread.
    public void start() {
        started = true;
    }

    /// Adds a listener. Any thread.
    public void addListener(Listener listener) {
        listeners.add(listener);
    }

    /// The quotas in force. Any thread.
    public QuotaTable table() {
        return table;
    }

    /// Whether definitions remain to be read, or prefixes to be counted. Any thread.
    public boolean isCounting() {
        return counting;
    }

    /// The most heap that the present quotas take.
    public long heapBytes() {
        return definitions.keyCount() * DEFINITION_HEAP_BYTES;
    }

    /// Counts a put or a deletion.
    ///
    /// @param previous null if the key did not exist
    public void onChange(Hit previous, Hit version) {
        PrefixQuota quota = table.covering(version.key());
        if (quota != null) {
            quota.onChange(previous, version);
        } else if (DefinitionReader.KEYS.contains(version.key())) {
            definitionsChanged = true;
            counting = true;
        }
    }

    /// Starts again, because a snapshot replaces all keys.
    public void onSnapshot() {
        counting = true;
        definitionsChanged = true;
        definitions.clear();
        for (PrefixQuota quota : table.quotas()) {
            quota.usage().restartCount();
        }
        notifyListeners(table);
    }

    /// Reads some definitions, and counts some keys. Called between two log entries.
    ///
    /// @return whether another slice should follow at once
    public boolean countSlice(KeyReads reads, long appliedIndex) {
        if (!started && reads.count(DefinitionReader.KEYS, reads.revision()) > 0) {
            table = QuotaTable.UNREAD; // so that replayed definitions do not count as changes
            return false;
        }
        QuotaTable before = table;
        if (definitionsChanged) {
            if (!definitions.readSlice(reads)) {
                return true;
            }
            table = definitions.table(appliedIndex, before);
            definitionsChanged = false;
        }
        int entriesLeft = ENTRIES_PER_SLICE;
        boolean countEnded = false;
        boolean allCounted = true;
        for (PrefixQuota quota : table.quotas()) {
            PrefixUsage usage = quota.usage();
            if (!usage.isCounted() && entriesLeft > 0) {
                entriesLeft -= usage.countSlice(reads, entriesLeft);
                countEnded |= usage.isCounted();
            }
            allCounted &= usage.isCounted();
        }
        if (countEnded || table != before) {
            notifyListeners(before);
        }
        counting = !allCounted;
        return counting;
    }

    private void notifyListeners(QuotaTable before) {
        for (Listener listener : listeners) {
            listener.onQuotas(before, table);
        }
    }
}
