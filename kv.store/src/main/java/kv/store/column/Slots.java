package kv.store.column;

import java.util.Arrays;
import java.util.SplittableRandom;
import kv.api.spi.storage.Slice;
import kv.store.schema.BigEndian;

/// Gives each row of a table a slot, and finds the slot by the row's id. The slots of removed rows
/// are used again. Not thread-safe.
///
/// It is a hash table whose chains consist of slots instead of objects. If rows are identified by
/// more than a number, their ids are hashes, which several rows may share.
public final class Slots {

    /// Stands for no slot.
    public static final int NONE = -1;

    private static final int FIRST_BUCKETS = 16;

    /// Random, so that clients cannot choose ids that collide. It does not affect which slot a
    /// row gets, so runs stay repeatable.
    private final long salt = new SplittableRandom().nextLong();
    private final LongColumn ids = new LongColumn(0);
    /// The next slot in the chain of the same bucket, or in the chain of free slots.
    private final IntColumn next = new IntColumn(NONE);
    private int[] buckets;
    private int free = NONE;
    private int end;
    private int count;

    /// Creates a table without rows.
    public Slots() {
        rehash(FIRST_BUCKETS);
    }

    /// Number of rows.
    public int count() {
        return count;
    }

    /// A number above all slots.
    public int end() {
        return end;
    }

    /// The id in a slot; 0 if the slot is free.
    public long id(int slot) {
        return ids.get(slot);
    }

    /// Finds the slot of an id, or returns [#NONE].
    public int find(long id) {
        return findFrom(buckets[bucket(id)], id);
    }

    /// Finds another slot with the id of a found one, or returns [#NONE].
    public int findNext(int found) {
        return findFrom(after(found), ids.get(found));
    }

    private int findFrom(int first, long id) {
        int slot = first;
        while (slot != NONE && ids.get(slot) != id) {
            slot = after(slot);
        }
        return slot;
    }

    /// Adds a row, and returns its slot.
    public int add(long id) {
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
    public void remove(int slot) {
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

    /// Builds new chains. There are more rows than ever before, so no slot is free.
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
        return next.get(slot);
    }

    private int bucket(long id) {
        return (int) hash(id) & buckets.length - 1;
    }

    /// Mixes the salt and all bits of a number, with the constants of SplitMix64.
    public long hash(long number) {
        long hash = number + salt;
        hash = (hash ^ hash >>> 30) * 0xbf58476d1ce4e5b9L;
        hash = (hash ^ hash >>> 27) * 0x94d049bb133111ebL;
        return hash ^ hash >>> 31;
    }

    /// Computes an id from a byte string.
    ///
    /// @param before the hash of the strings before this one; 0 for the first
    public long hash(long before, Slice string) {
        long hash = hash(before ^ string.length());
        int at = string.offset();
        int end = at + string.length();
        for (; at + Long.BYTES <= end; at += Long.BYTES) {
            hash = hash(hash ^ BigEndian.get(string.array(), at));
        }
        long rest = 0;
        for (; at < end; at++) {
            rest = rest << Byte.SIZE | string.array()[at] & 0xff;
        }
        return hash(hash ^ rest);
    }
}
