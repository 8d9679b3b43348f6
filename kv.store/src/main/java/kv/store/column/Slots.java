package kv.store.column;

import java.util.Arrays;
import java.util.BitSet;
import java.util.SplittableRandom;
import kv.api.spi.storage.Slice;
import kv.store.schema.BigEndian;

/// Gives each row of a table a slot, and finds the slot by the row's id. A new row gets the lowest
/// free slot, so that the upper pages of the columns become empty after a peak. Not thread-safe.
///
/// It is a hash table whose chains consist of slots instead of objects. If rows are identified by
/// more than a number, their ids are hashes, which several rows may share.
public final class Slots {

    /// Stands for no slot.
    public static final int NONE = -1;

    private static final int FIRST_BUCKETS = 16;
    private static final int PAGE_SLOTS = LongColumn.PAGE_SLOTS;

    /// Random, so that clients cannot choose ids that collide. It does not affect which slot a
    /// row gets, so runs stay repeatable.
    private final long salt = new SplittableRandom().nextLong();
    private final LongColumn ids = new LongColumn(0);
    /// The next slot in the chain of the same bucket.
    private final IntColumn next = new IntColumn(NONE);
    private final BitSet usedSlots = new BitSet();
    private final BitSet fullPages = new BitSet();
    private final IntColumn rowsByPage = new IntColumn(0);
    private int[] buckets;
    private int usedPageCount;
    private int count;

    /// Creates a table without rows.
    public Slots() {
        rehash(FIRST_BUCKETS);
    }

    /// Number of rows.
    public int count() {
        return count;
    }

    /// A number above all slots in use.
    public int end() {
        return usedSlots.length();
    }

    /// The number of slots that take memory in the columns: those of the rows, and the free slots
    /// that share a page with a row.
    public int retainedCount() {
        return Math.min(end(), usedPageCount * PAGE_SLOTS);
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
        int slot = usedSlots.nextClearBit(fullPages.nextClearBit(0) * PAGE_SLOTS);
        ids.set(slot, id);
        link(slot);
        setUsed(slot, true);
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
        ids.release(slot);
        next.release(slot);
        setUsed(slot, false);
        if (buckets.length > PAGE_SLOTS && count < buckets.length / 4) {
            rehash(buckets.length / 2);
        }
    }

    private void setUsed(int slot, boolean used) {
        int page = slot / PAGE_SLOTS;
        int rowsBefore = rowsByPage.get(page);
        int rows = rowsBefore + (used ? 1 : -1);
        usedSlots.set(slot, used);
        rowsByPage.set(page, rows);
        fullPages.set(page, rows == PAGE_SLOTS);
        usedPageCount += Integer.signum(rows) - Integer.signum(rowsBefore);
        count += rows - rowsBefore;
    }

    private void rehash(int size) {
        buckets = new int[size];
        Arrays.fill(buckets, NONE);
        for (int slot = usedSlots.nextSetBit(0); slot >= 0; slot = usedSlots.nextSetBit(slot + 1)) {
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
