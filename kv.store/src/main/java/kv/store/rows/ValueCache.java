package kv.store.rows;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import kv.api.spi.storage.Slice;
import kv.store.schema.BigEndian;
import kv.store.schema.RevisionKey;

/// A cache of encoded KeyValues by revision, of limited size and outside the heap. Rows never
/// change, so entries are never invalidated.
///
/// Striped by revision. Each stripe is a ring of records, from which the oldest are evicted, and a
/// hash table of their positions. The lock of a stripe guards all its fields. Any thread.
public final class ValueCache {

    private static final int STRIPES = 16;
    /// Too small for any row, so a cache of size 0 stays empty.
    private static final int MIN_STRIPE_BYTES = 64;

    private final Stripe[] stripes = new Stripe[STRIPES];

    /// @param sizeBytes memory for the cached rows; the hash tables take about a tenth of it in
    ///     addition, on the heap
    public ValueCache(long sizeBytes) {
        int stripeBytes = (int) Math.min(1 << 30,
                Math.max(MIN_STRIPE_BYTES, sizeBytes / STRIPES)) & -8;
        for (int i = 0; i < STRIPES; i++) {
            stripes[i] = new Stripe(stripeBytes);
        }
    }

    /// The memory for the cached rows.
    long sizeBytes() {
        return (long) STRIPES * stripes[0].capacity;
    }

    /// The memory that the cache has taken outside the heap so far.
    public long heldBytes() {
        return Arrays.stream(stripes).mapToLong(Stripe::heldBytes).sum();
    }

    /// Returns a copy of the revision's encoded KeyValue; null if it is not cached.
    public byte[] get(long main, long sub) {
        return stripe(main, sub).get(main, sub);
    }

    /// Whether the revision's encoded KeyValue is cached.
    boolean contains(long main, long sub) {
        return stripe(main, sub).contains(main, sub);
    }

    /// Caches a copy of a revision's encoded KeyValue, unless it is too large.
    public void put(long main, long sub, byte[] from, int offset, int length) {
        stripe(main, sub).put(main, sub, from, offset, length);
    }

    /// Removes a revision that was compacted from the cache.
    public void remove(long main, long sub) {
        stripe(main, sub).remove(main, sub);
    }

    /// Caches a copy of a row, except a tombstone, which is never read again.
    void put(Slice key, Slice value) {
        if (key.length() == RevisionKey.SIZE) {
            put(BigEndian.get(key.array(), key.offset()),
                    BigEndian.get(key.array(), key.offset() + 9),
                    value.array(), value.offset(), value.length());
        }
    }

    private Stripe stripe(long main, long sub) {
        return stripes[(int) (main + sub) & STRIPES - 1];
    }

    private static int hash(long main, long sub) {
        long mixed = (main * 31 + sub) * 0x9e3779b97f4a7c15L;
        return (int) (mixed >>> 32);
    }

    /// A part of the cache: a ring of records and a hash table of their positions. A record
    /// contains `main, sub, length` in 24 bytes and the value, padded to eight bytes. Main revision
    /// -1 marks the rest of the ring as unused.
    private static final class Stripe {

        private static final int HEAD_BYTES = 24;
        private static final int BYTES_PER_SLOT = 64;
        private static final long UNUSED = -1;
        private static final int FIRST_SHARE = 16;

        private final int capacity;
        /// The hash table. Upper half of a slot: the record's hash, so that a lookup rarely reads a
        /// wrong record. Lower half: the record's offset in units of eight bytes, plus one. 0 marks
        /// a free slot.
        private final long[] slots;
        private ByteBuffer ring = ByteBuffer.allocate(0);
        private int head;
        private int tail;
        private int used;
        private int records;

        Stripe(int capacity) {
            this.capacity = capacity;
            slots = new long[Integer.highestOneBit(capacity / BYTES_PER_SLOT)];
        }

        synchronized long heldBytes() {
            return ring.capacity();
        }

        synchronized boolean contains(long main, long sub) {
            return slots[find(main, sub)] != 0;
        }

        synchronized byte[] get(long main, long sub) {
            int slot = find(main, sub);
            if (slots[slot] == 0) {
                return null;
            }
            int at = place(slot);
            byte[] value = new byte[(int) number(at, 2)];
            ring.get(at + HEAD_BYTES, value);
            return value;
        }

        synchronized void put(long main, long sub, byte[] from, int offset, int length) {
            int size = HEAD_BYTES + length + 7 & -8;
            if (size > capacity / 4 || slots[find(main, sub)] != 0) {
                return;
            }
            if (head + size > ring.capacity() && ring.capacity() < capacity) {
                grow(head + size);
            }
            if (head + size > capacity) {
                skipRest();
            }
            makeRoom(size);
            setNumber(head, 0, main);
            setNumber(head, 1, sub);
            setNumber(head, 2, length);
            ring.put(head + HEAD_BYTES, from, offset, length);
            slots[find(main, sub)] = (long) hash(main, sub) << Integer.SIZE | head / 8 + 1;
            records++;
            head = (head + size) % capacity;
            used += size;
        }

        synchronized void remove(long main, long sub) {
            int slot = find(main, sub);
            if (slots[slot] != 0) {
                free(slot);
            }
        }

        /// Java fills new memory with zeros, which makes all of it resident. So the ring begins
        /// with a part of its size. There is only one more step, because the smaller memory stays
        /// until the collector finds it.
        private void grow(int neededBytes) {
            int first = capacity / FIRST_SHARE;
            ring = ByteBuffer.allocateDirect(neededBytes <= first ? first : capacity)
                    .order(ByteOrder.nativeOrder()).put(0, ring, 0, ring.capacity());
        }

        private void skipRest() {
            int rest = capacity - head;
            makeRoom(rest);
            setNumber(head, 0, UNUSED);
            used += rest;
            head = 0;
        }

        private void makeRoom(int size) {
            while (capacity - used < size || records >= slots.length / 4 * 3) {
                evictOldest();
            }
        }

        private void evictOldest() {
            long main = number(tail, 0);
            if (main == UNUSED) {
                used -= capacity - tail;
                tail = 0;
                return;
            }
            int size = HEAD_BYTES + (int) number(tail, 2) + 7 & -8;
            int slot = find(main, number(tail, 1));
            if (slots[slot] != 0 && place(slot) == tail) {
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
}
