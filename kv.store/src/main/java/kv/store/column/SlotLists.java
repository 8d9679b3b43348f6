package kv.store.column;

import static kv.store.column.Slots.NONE;

/// Circular, doubly linked lists of slots. A slot is in at most one of them. The owner of a list
/// keeps its first slot, which is [Slots#NONE] if the list is empty. Not thread-safe.
public final class SlotLists {

    private final IntColumn next = new IntColumn(NONE);
    private final IntColumn previous = new IntColumn(NONE);

    /// Whether a slot is in one of the lists.
    public boolean contains(int slot) {
        return next.get(slot) != NONE;
    }

    /// Returns the slot that follows another in its list, or [Slots#NONE] after the last one.
    public int after(int first, int slot) {
        int following = next.get(slot);
        return following == first ? NONE : following;
    }

    /// Adds a slot to the end of a list, and returns the first slot of the list.
    public int append(int first, int slot) {
        if (first == NONE) {
            link(slot, slot);
            return slot;
        }
        link(previous.get(first), slot);
        link(slot, first);
        return first;
    }

    /// Removes a slot from its list, and returns the first slot of the list.
    public int remove(int first, int slot) {
        int remaining = slot == first ? after(first, slot) : first;
        link(previous.get(slot), next.get(slot));
        next.set(slot, NONE);
        return remaining;
    }

    private void link(int slot, int following) {
        next.set(slot, following);
        previous.set(following, slot);
    }
}
