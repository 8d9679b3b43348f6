package kv.store.index;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import kv.store.schema.Varints;

/// The bytes of a [Leaf]: a part of an array, which it may share with other leaves, see [Pages].
///
/// ```
/// hints     the head of every sixteenth slot
/// prefix    the bytes that all keys share
/// records   keys and versions, in the order in which they came; then free room
/// slots     for each key: its head, its offset, and the offset of its newest version
/// ```
///
/// The *head* of a key is its first four bytes after the prefix. Most searches compare only heads.
/// The hints spare them most of the cache misses of a binary search.
///
/// Stored offsets count from the prefix, so a leaf can be copied as it is. The methods take and
/// return offsets in the array. This is a superclass, so that a leaf is a single object.
abstract sealed class LeafLayout permits Leaf {

    static final int SLOTS_PER_HINT = 16;
    static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private static final AtomicIntegerFieldUpdater<LeafLayout> CHANGES =
            AtomicIntegerFieldUpdater.newUpdater(LeafLayout.class, "changes");
    private static final int HINTS_BYTES = Leaf.MAX_KEYS / SLOTS_PER_HINT * Integer.BYTES;
    private static final int KEY = Integer.BYTES;
    private static final int NEWEST = 2 * Integer.BYTES;
    private static final int SLOT_BYTES = 3 * Integer.BYTES;

    final byte[] bytes;
    /// The offset of the prefix, and its size.
    final int start;
    final int prefix;
    /// The offset after the last record. Only for the writer.
    int end;
    private final int slotsStart;
    private final int slots;
    /// A sequence lock, which is odd while the offset of a newest version changes. Java does not
    /// promise atomic access to a number in a byte array.
    private volatile int changes;

    /// The sizes of the parts of a leaf.
    ///
    /// @param prefix bytes of the shared prefix
    /// @param capacity bytes for the prefix and the records
    /// @param slots maximum number of keys
    record Shape(int prefix, int capacity, int slots) {

        int sizeBytes() {
            return Math.addExact(capacity, HINTS_BYTES + slots * SLOT_BYTES);
        }
    }

    LeafLayout(byte[] bytes, int offset, Shape shape) {
        this.bytes = bytes;
        start = offset + HINTS_BYTES;
        prefix = shape.prefix;
        end = start;
        slotsStart = start + shape.capacity;
        slots = shape.slots;
    }

    /// Converts the first four bytes of a key after the prefix to a number that sorts like the key.
    /// Short keys are padded with zeros.
    static int head(byte[] key, int from, int to) {
        if (to - from >= Integer.BYTES) {
            return (int) INT.get(key, from) ^ Integer.MIN_VALUE;
        }
        int head = 0;
        for (int at = from; at < from + Integer.BYTES; at++) {
            head = head << Byte.SIZE | (at < to ? key[at] & 0xff : 0);
        }
        return head ^ Integer.MIN_VALUE;
    }

    final Shape shape() {
        return new Shape(prefix, slotsStart - start, slots());
    }

    final int slots() {
        return slots;
    }

    /// Number of bytes that the prefix and the records take. Only for the writer.
    final int used() {
        return end - start;
    }

    /// Number of bytes that are left for records. Only for the writer.
    final int free() {
        return slotsStart - end;
    }

    /// The head of a slot that is a multiple of [#SLOTS_PER_HINT].
    final int hintAt(int slot) {
        return (int) INT.get(bytes, hintOffset(slot));
    }

    final int headAt(int slot) {
        return (int) INT.get(bytes, slotOffset(slot));
    }

    /// Offset of the record of a key: its size without the prefix, and these bytes.
    final int keyAt(int slot) {
        return start + (int) INT.get(bytes, slotOffset(slot) + KEY);
    }

    /// Offset of the newest version of a key.
    final int newest(int slot) {
        while (true) {
            int before = changes;
            int offset = (int) INT.get(bytes, slotOffset(slot) + NEWEST);
            VarHandle.acquireFence();
            if (changes == (before & ~1)) {
                return start + offset;
            }
            Thread.yield(); // the writer may be waiting for this processor
        }
    }

    /// Shows a new version of a key to readers. Only for the writer.
    final void setNewest(int slot, int version) {
        // A volatile write would wait until the record has reached the cache.
        CHANGES.lazySet(this, changes + 1);
        VarHandle.storeStoreFence();
        INT.set(bytes, slotOffset(slot) + NEWEST, version - start);
        CHANGES.lazySet(this, changes + 1);
    }

    /// Fills a slot that readers do not see yet. The record of its key must be written.
    final void setSlot(int slot, int key, int version) {
        int from = Varints.end(bytes, key);
        int head = head(bytes, from, from + (int) Varints.read(bytes, key));
        if (slot % SLOTS_PER_HINT == 0) {
            INT.set(bytes, hintOffset(slot), head);
        }
        INT.set(bytes, slotOffset(slot), head);
        INT.set(bytes, slotOffset(slot) + KEY, key - start);
        INT.set(bytes, slotOffset(slot) + NEWEST, version - start);
    }

    /// Appends bytes to the records. Only for the writer.
    final void append(byte[] from, int offset, int size) {
        System.arraycopy(from, offset, bytes, end, size);
        end += size;
    }

    /// Fills a new leaf with the bytes of one that has as many slots.
    final void copyBytes(LeafLayout from) {
        System.arraycopy(from.bytes, from.hintOffset(0), bytes, hintOffset(0), HINTS_BYTES);
        append(from.bytes, from.start, from.used());
        System.arraycopy(from.bytes, from.slotsStart, bytes, slotsStart, slots * SLOT_BYTES);
    }

    final void writeBytes(DataOutput out) throws IOException {
        out.writeInt(used());
        out.write(bytes, hintOffset(0), HINTS_BYTES + used());
        out.write(bytes, slotsStart, slots * SLOT_BYTES);
    }

    final void readBytes(DataInput in, int used) throws IOException {
        end = start + used;
        in.readFully(bytes, hintOffset(0), HINTS_BYTES + used());
        in.readFully(bytes, slotsStart, slots * SLOT_BYTES);
    }

    private int hintOffset(int slot) {
        return start - HINTS_BYTES + slot / SLOTS_PER_HINT * Integer.BYTES;
    }

    private int slotOffset(int slot) {
        return slotsStart + slot * SLOT_BYTES;
    }
}
