package kv.store.index;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import kv.store.schema.Varints;

/// The bytes of a [Leaf]: a part of an array, which it may share with other leaves, see [Pages].
///
/// ```
/// prefix shared by all keys | key and version records, in the order in which they came | free
/// | for each slot: head of the key | for each slot: offset of the key, of its newest version
/// ```
///
/// The *head* of a key is its first four bytes after the prefix. Most searches compare only heads.
///
/// Stored offsets count from the start of the leaf, so a leaf can be copied as it is. The methods
/// take and return offsets in the array. This is a superclass, so that a leaf is a single object.
abstract sealed class LeafLayout permits Leaf {

    private static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final int PAIR_BYTES = 2 * Integer.BYTES;
    private static final int SLOT_BYTES = Integer.BYTES + PAIR_BYTES;

    final byte[] bytes;
    final int start;
    final int prefix;
    /// The offset after the last record. Only for the writer.
    int end;
    private final int heads;
    private final int pairs;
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
            return Math.addExact(capacity, slots * SLOT_BYTES);
        }
    }

    LeafLayout(byte[] bytes, int start, Shape shape) {
        this.bytes = bytes;
        this.start = start;
        prefix = shape.prefix;
        end = start;
        heads = start + shape.capacity;
        pairs = heads + shape.slots * Integer.BYTES;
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
        return new Shape(prefix, heads - start, slots());
    }

    final int slots() {
        return (pairs - heads) / Integer.BYTES;
    }

    /// Number of bytes that the prefix and the records take. Only for the writer.
    final int used() {
        return end - start;
    }

    /// Number of bytes that are left for records. Only for the writer.
    final int free() {
        return heads - end;
    }

    final int headAt(int slot) {
        return (int) INT.get(bytes, heads + slot * Integer.BYTES);
    }

    /// Offset of the record of a key: its size without the prefix, and these bytes.
    final int keyAt(int slot) {
        return start + (int) INT.get(bytes, pairs + slot * PAIR_BYTES);
    }

    /// Offset of the newest version of a key.
    final int newest(int slot) {
        while (true) {
            int before = changes;
            int offset = (int) INT.get(bytes, pairs + slot * PAIR_BYTES + Integer.BYTES);
            VarHandle.acquireFence();
            if (changes == (before & ~1)) {
                return start + offset;
            }
            Thread.onSpinWait();
        }
    }

    /// Shows a new version of a key to readers. Only for the writer.
    final void setNewest(int slot, int version) {
        changes++;
        VarHandle.storeStoreFence();
        INT.set(bytes, pairs + slot * PAIR_BYTES + Integer.BYTES, version - start);
        changes++;
    }

    /// Fills a slot that readers do not see yet. The record of its key must be written.
    final void setSlot(int slot, int key, int version) {
        int from = Varints.end(bytes, key);
        INT.set(bytes, heads + slot * Integer.BYTES,
                head(bytes, from, from + (int) Varints.read(bytes, key)));
        INT.set(bytes, pairs + slot * PAIR_BYTES, key - start);
        INT.set(bytes, pairs + slot * PAIR_BYTES + Integer.BYTES, version - start);
    }

    /// Appends bytes to the records. Only for the writer.
    final void append(byte[] from, int offset, int size) {
        System.arraycopy(from, offset, bytes, end, size);
        end += size;
    }

    /// Fills a new leaf with the bytes of one that has as many slots.
    final void copyBytes(LeafLayout from) {
        append(from.bytes, from.start, from.used());
        System.arraycopy(from.bytes, from.heads, bytes, heads, slots() * SLOT_BYTES);
    }

    final void writeBytes(DataOutput out) throws IOException {
        out.writeInt(used());
        out.write(bytes, start, used());
        out.write(bytes, heads, slots() * SLOT_BYTES);
    }

    final void readBytes(DataInput in) throws IOException {
        end = start + in.readInt();
        in.readFully(bytes, start, used());
        in.readFully(bytes, heads, slots() * SLOT_BYTES);
    }
}
