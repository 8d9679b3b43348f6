package kv.store.watch;

import java.util.ArrayList;
import java.util.List;
import kv.store.column.IntColumn;
import kv.store.column.LongColumn;
import kv.store.column.SlotLists;
import kv.store.column.Slots;
import kv.store.watch.ranges.RangeIndex;
import kv.store.watch.ranges.WatchedKeys;

/// The fields of all watchers of a hub, in columns instead of objects. A [Watcher] reads and writes
/// one row. Confined to the hub's event loop.
final class WatcherTable {

    final WatchedKeys keys = new WatchedKeys();
    final RangeIndex synced = new RangeIndex(keys);
    /// The state and the flags, see [Watcher].
    final IntColumn bits = new IntColumn(0);
    final LongColumn startRevisions = new LongColumn(0);
    final LongColumn nextRevisions = new LongColumn(0);
    final WatchHistoryHolds held = new WatchHistoryHolds();
    final ProgressReports reports = new ProgressReports();
    /// The lists of [StreamWatchers].
    final SlotLists ofStreams = new SlotLists();
    final SlotLists behind = new SlotLists();
    /// Watch ids are unique only within a stream, so the stream's [#idOffset] is added to them.
    private final Slots slots = new Slots();
    private final List<StreamWatchers> owners = new ArrayList<>();
    /// Counts the watchers that have left each slot.
    private final IntColumn generations = new IntColumn(0);

    /// Returns a number that clients cannot guess and that differs between streams.
    long idOffset(long streamNumber) {
        return slots.hash(streamNumber);
    }

    /// Adds a row. Its other fields are still to be set.
    Watcher add(StreamWatchers owner, long id) {
        int slot = slots.add(owner.idOffset() + id);
        if (slot == owners.size()) {
            owners.add(owner);
        } else {
            owners.set(slot, owner);
        }
        return at(slot);
    }

    /// Finds a watcher of a stream; null if there is none with this id.
    Watcher find(StreamWatchers owner, long id) {
        int slot = slots.find(owner.idOffset() + id);
        while (slot != Slots.NONE && owners.get(slot) != owner) {
            slot = slots.findNext(slot);
        }
        return slot == Slots.NONE ? null : at(slot);
    }

    /// Whether a slot below [#end] has a watcher.
    boolean inUse(int slot) {
        return owners.get(slot) != null;
    }

    /// Returns the watcher in a slot that is in use.
    Watcher at(int slot) {
        StreamWatchers owner = owners.get(slot);
        return new Watcher(this, slot, generations.get(slot),
                owner.stream(), slots.id(slot) - owner.idOffset());
    }

    /// Whether a watcher still has its row.
    boolean contains(Watcher watcher) {
        return generations.get(watcher.slot()) == watcher.generation();
    }

    /// A number above all slots.
    int end() {
        return slots.end();
    }

    /// Removes a row that is in no list and no index.
    void remove(int slot) {
        keys.remove(slot);
        owners.set(slot, null);
        generations.set(slot, generations.get(slot) + 1);
        slots.remove(slot);
    }
}
