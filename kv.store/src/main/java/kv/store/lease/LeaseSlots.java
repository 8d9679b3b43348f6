package kv.store.lease;

import java.util.Arrays;
import java.util.SplittableRandom;

/// Gives each lease id a slot, a small number that indexes the columns of the lease's fields. The
/// slots of removed leases are used again. Not thread-safe.
///
/// It is a hash table whose chains consist of slots instead of objects.
final class LeaseSlots {

    /// Stands for no slot.
    static final int NONE = -1;

    private static final int FIRST_BUCKETS = 16;

    /// Random, so that clients cannot choose ids that collide. It does not affect which slot a
    /// lease gets, so runs stay repeatable.
    private final long salt = new SplittableRandom().nextLong();
    private final LongColumn ids = new LongColumn(0);
    /// The next slot in the chain of the same bucket, or in the chain of free slots.
    private final LongColumn next = new LongColumn(NONE);
    private int[] buckets;
    private int free = NONE;
    private int end;
    private int count;

    LeaseSlots() {
        rehash(FIRST_BUCKETS);
    }

    /// Number of leases.
    int count() {
        return count;
    }

    /// A number above all slots.
    int end() {
        return end;
    }

    /// The id in a slot; 0 if the slot is free.
    long id(int slot) {
        return ids.get(slot);
    }

    /// Finds the slot of an id, or returns [#NONE].
    int find(long id) {
        int slot = buckets[bucket(id)];
        while (slot != NONE && ids.get(slot) != id) {
            slot = after(slot);
        }
        return slot;
    }

    /// Adds an id that is not 0 and has no slot yet, and returns its slot.
    int add(long id) {
        if (count == buckets.length) {
            rehash(2 * count);
        }
        int slot = free == NONE ? end++ : free;
        free = after(slot);
        ids.set(slot, id);
        link(slot);
        count++;
        return slot;
    }

    /// Frees a slot that is in use.
    void remove(int slot) {
        int bucket = bucket(ids.get(slot));
        if (buckets[bucket] == slot) {
            buckets[bucket] = after(slot);
        } else {
            int before = buckets[bucket];
            while (after(before) != slot) {
                before = after(before);
            }
            next.set(before, after(slot));
        }
        ids.set(slot, 0);
        next.set(slot, free);
        free = slot;
        count--;
    }

    /// Builds new chains. There are more leases than ever before, so no slot is free.
    private void rehash(int size) {
        buckets = new int[size];
        Arrays.fill(buckets, NONE);
        for (int slot = 0; slot < end; slot++) {
            link(slot);
        }
    }

    private void link(int slot) {
        int bucket = bucket(ids.get(slot));
        next.set(slot, buckets[bucket]);
        buckets[bucket] = slot;
    }

    private int after(int slot) {
        return (int) next.get(slot);
    }

    /// Mixes all bits of an id, with the constants of SplitMix64.
    private int bucket(long id) {
        long hash = id + salt;
        hash = (hash ^ hash >>> 30) * 0xbf58476d1ce4e5b9L;
        hash = (hash ^ hash >>> 27) * 0x94d049bb133111ebL;
        return (int) (hash >>> Integer.SIZE) & buckets.length - 1;
    }
}
