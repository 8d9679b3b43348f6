package kv.store.rows;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import kv.api.spi.storage.Slice;

/// A ring of cached rows outside the heap, from which the oldest are evicted, and a hash table of
/// their positions. One thread at a time.
///
/// A record contains `main, sub, length` in 24 bytes and the value, padded to eight bytes. Main
/// revision -1 marks the rest of the ring as unused.
final class CacheRing {

    private static final int HEAD_BYTES = 24;
    private static final int BYTES_PER_SLOT = 64;
    private static final long UNUSED = -1;

    private final int capacity;
    /// The hash table. Upper half of a slot: the record's hash, so that a lookup rarely reads a
    /// wrong record. Lower half: the record's offset in units of eight bytes, plus one. 0 marks a
    /// free slot.
    private final long[] slots;
    private final ByteBuffer ring;
    private int head;
    private int tail;
    private int used;
    /// The number and the size of the records that were not removed.
    private int records;
    private int liveBytes;

    /// @param capacity in bytes; a multiple of eight
    CacheRing(int capacity) {
        this.capacity = capacity;
        slots = new long[Math.max(4, Integer.highestOneBit(capacity / BYTES_PER_SLOT))];
        ring = ByteBuffer.allocateDirect(capacity).order(ByteOrder.nativeOrder());
    }

    /// Whether a ring of this capacity takes a row. One row must not evict most others.
    static boolean takes(int capacity, Slice row) {
        return recordBytes(row.length()) <= capacity / 4;
    }

    private static int hash(long main, long sub) {
        long mixed = (main * 31 + sub) * 0x9e3779b97f4a7c15L;
        return (int) (mixed >>> 32);
    }

    private static int recordBytes(int length) {
        return HEAD_BYTES + length + 7 & -8;
    }

    int capacity() {
        return capacity;
    }

    /// Whether adding the row would evict from a ring that is not mostly removed rows.
    boolean isTooSmallFor(Slice row) {
        int size = recordBytes(row.length());
        int skipped = head + size > capacity ? capacity - head : 0;
        return !takes(capacity, row) || !hasRoom(skipped + size) && liveBytes > used / 2;
    }

    boolean contains(long main, long sub) {
        return slots[find(main, sub)] != 0;
    }

    /// Returns a copy of a row; null if it is not in the ring.
    byte[] get(long main, long sub) {
        int slot = find(main, sub);
        if (slots[slot] == 0) {
            return null;
        }
        int at = place(slot);
        byte[] value = new byte[(int) number(at, 2)];
        ring.get(at + HEAD_BYTES, value);
        return value;
    }

    /// Adds a row that the ring [#takes] and does not contain.
    void put(long main, long sub, Slice row) {
        int size = recordBytes(row.length());
        if (head + size > capacity) {
            skipRest();
        }
        makeRoom(size);
        setNumber(head, 0, main);
        setNumber(head, 1, sub);
        setNumber(head, 2, row.length());
        ring.put(head + HEAD_BYTES, row.array(), row.offset(), row.length());
        slots[find(main, sub)] = (long) hash(main, sub) << Integer.SIZE | head / 8 + 1;
        records++;
        liveBytes += size;
        head = (head + size) % capacity;
        used += size;
    }

    void remove(long main, long sub) {
        int slot = find(main, sub);
        if (slots[slot] != 0) {
            free(slot);
        }
    }

    /// Moves all rows to a larger ring, in their order.
    void moveTo(CacheRing larger) {
        while (used > 0) {
            evictOldest(larger);
        }
    }

    private void skipRest() {
        int rest = capacity - head;
        makeRoom(rest);
        setNumber(head, 0, UNUSED);
        used += rest;
        head = 0;
    }

    private void makeRoom(int size) {
        while (!hasRoom(size)) {
            evictOldest(null);
        }
    }

    private boolean hasRoom(int size) {
        return capacity - used >= size && records < slots.length / 4 * 3;
    }

    /// @param heir gets the record unless it was removed; null for none
    private void evictOldest(CacheRing heir) {
        long main = number(tail, 0);
        if (main == UNUSED) {
            used -= capacity - tail;
            tail = 0;
            return;
        }
        int size = recordBytes((int) number(tail, 2));
        long sub = number(tail, 1);
        int slot = find(main, sub);
        if (slots[slot] != 0 && place(slot) == tail) {
            if (heir != null) {
                heir.put(main, sub, Slice.of(get(main, sub)));
            }
            free(slot);
        }
        used -= size;
        tail = (tail + size) % capacity;
    }

    /// Finds the slot of a record; if there is none, the free slot where it would be inserted.
    private int find(long main, long sub) {
        int hash = hash(main, sub);
        int slot = hash & slots.length - 1;
        while (slots[slot] != 0 && !holds(slot, hash, main, sub)) {
            slot = slot + 1 & slots.length - 1;
        }
        return slot;
    }

    private boolean holds(int slot, int hash, long main, long sub) {
        return (int) (slots[slot] >>> Integer.SIZE) == hash
                && number(place(slot), 0) == main && number(place(slot), 1) == sub;
    }

    /// Frees a slot. Later entries of the probe sequence move up, so that the sequence has no
    /// gap.
    private void free(int freed) {
        records--;
        liveBytes -= recordBytes((int) number(place(freed), 2));
        int gap = freed;
        int mask = slots.length - 1;
        for (int slot = gap + 1 & mask; slots[slot] != 0; slot = slot + 1 & mask) {
            int home = (int) (slots[slot] >>> Integer.SIZE) & mask;
            if ((slot - home & mask) >= (slot - gap & mask)) {
                slots[gap] = slots[slot];
                gap = slot;
            }
        }
        slots[gap] = 0;
    }

    private int place(int slot) {
        return ((int) slots[slot] - 1) * 8;
    }

    private long number(int at, int word) {
        return ring.getLong(at + word * 8);
    }

    private void setNumber(int at, int word, long number) {
        ring.putLong(at + word * 8, number);
    }
}
