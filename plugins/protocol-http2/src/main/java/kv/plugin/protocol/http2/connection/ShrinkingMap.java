package kv.plugin.protocol.http2.connection;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/// A map in insertion order whose table shrinks with its content. Java's own maps keep their
/// largest table, so an idle connection would hold the memory of its busiest moment. Keys that a
/// client has chosen to collide take logarithmic time. Not thread-safe.
final class ShrinkingMap<K, V> {

    /// A table for this many entries is kept, so that a usual load never rebuilds it.
    private static final int KEPT_ENTRIES = 96;

    private SequencedMap<K, V> entries = new LinkedHashMap<>();
    private int peakSize;

    V get(K key) {
        return entries.get(key);
    }

    /// Returns the previous value; null if there was none.
    V put(K key, V value) {
        peakSize = Math.max(peakSize, entries.size() + 1);
        return entries.put(key, value);
    }

    /// Returns null if the key is missing.
    V remove(K key) {
        V removed = entries.remove(key);
        shrink();
        return removed;
    }

    /// Removes the oldest entry, which must exist, and returns its value.
    V removeFirst() {
        Map.Entry<K, V> first = entries.pollFirstEntry();
        shrink();
        return first.getValue();
    }

    void clear() {
        entries.clear();
        shrink();
    }

    private void shrink() {
        if (peakSize > KEPT_ENTRIES && entries.size() < peakSize / 8) {
            entries = new LinkedHashMap<>(entries);
            peakSize = entries.size();
        }
    }

    int size() {
        return entries.size();
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /// A view that is valid until the next change.
    Collection<V> values() {
        return entries.values();
    }
}
