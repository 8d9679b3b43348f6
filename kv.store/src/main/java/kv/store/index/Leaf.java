package kv.store.index;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import kv.store.schema.Varints;

/// A leaf of the tree: some hundred keys with their versions, in two arrays. So the garbage
/// collector sees a few objects, not one for each key.
///
/// ```
/// bytes   prefix shared by all keys | key and version records, in the order in which they came
/// slots   heads of the keys         | offsets of the keys  | offsets of their newest versions
/// ```
///
/// The *head* of a key is its first four bytes after the prefix. Most searches compare only heads.
///
/// **Sharing.** The writer only appends, while readers use the leaf: a key gets the next free slot,
/// and a version becomes visible when its offset is written to the slot of its key. A reader
/// ignores all versions above its revision, and so all keys that were added later. The first keys,
/// up to [#sorted], are in order; the few after them are not. When there is no more room, a new
/// leaf replaces this one, see [LeafPacker]. Published trees keep the old one.
final class Leaf implements Node {

    /// Maximum number of keys.
    static final int MAX_KEYS = 256;
    /// Number of keys that may be added before the leaf is sorted again.
    static final int UNSORTED = 24;

    /// A leaf is packed again when obsolete versions are more than one in this many.
    private static final int WASTE_SHARE = 8;

    private static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle SLOT = MethodHandles.arrayElementVarHandle(int[].class);
    private static final int COUNT_BITS = 16;
    private static final int ALL = (1 << COUNT_BITS) - 1;
    private static final int[] IN_ORDER = new int[MAX_KEYS];

    static {
        Arrays.setAll(IN_ORDER, slot -> slot);
    }

    private final byte[] bytes;
    private final int[] slots;
    private final int room;
    private final int prefix;
    /// The compact revision for which the leaf was last packed.
    private final long floor;
    /// Two numbers in one, so that they change together. Upper half: the number of keys that are in
    /// order. Lower half: the number of all keys.
    private volatile int counts;
    private int used;

    /// @param bytes begins with the shared prefix and the records of the keys
    /// @param used number of bytes that these take
    /// @param slots the three parts described above, each a third of the array
    /// @param prefix size of the shared prefix in bytes
    /// @param sorted number of keys, which are all in order
    /// @param floor revision of the newest compaction
    Leaf(byte[] bytes, int used, int[] slots, int prefix, int sorted, long floor) {
        this.bytes = bytes;
        this.slots = slots;
        this.prefix = prefix;
        this.floor = floor;
        this.used = used;
        room = slots.length / 3;
        counts = sorted << COUNT_BITS | sorted;
    }

    /// Number of keys, including deleted ones.
    int size() {
        return counts & ALL;
    }

    /// Number of bytes in use. Only for the writer.
    int used() {
        return used;
    }

    long floor() {
        return floor;
    }

    /// Whether the keys are in the order of their slots.
    boolean sorted() {
        int now = counts;
        return now >>> COUNT_BITS == (now & ALL);
    }

    /// The slots in the order of their keys.
    int[] order() {
        int now = counts;
        int all = now & ALL;
        int[] order = Arrays.copyOf(IN_ORDER, all);
        for (int slot = now >>> COUNT_BITS; slot < all; slot++) {
            int at = slots[room + slot];
            int from = Varints.end(bytes, at);
            int place = place(order, slot, slots[slot],
                    bytes, from, from + (int) Varints.read(bytes, at));
            System.arraycopy(order, place, order, place + 1, slot - place);
            order[place] = slot;
        }
        return order;
    }

    /// Finds the slot of a key; -1 if the leaf does not contain it.
    int find(byte[] key) {
        if (comparePrefix(key) != 0) {
            return -1;
        }
        int now = counts;
        int sorted = now >>> COUNT_BITS;
        int head = head(key, prefix, key.length);
        int place = place(IN_ORDER, sorted, head, key, prefix, key.length);
        if (place < sorted && equal(place, head, key)) {
            return place;
        }
        int all = now & ALL;
        for (int slot = sorted; slot < all; slot++) {
            if (equal(slot, head, key)) {
                return slot;
            }
        }
        return -1;
    }

    /// The number of keys below `key` among the first `size` slots of `order`.
    int place(int[] order, int size, byte[] key) {
        int prefixed = comparePrefix(key);
        if (prefixed != 0) {
            return prefixed < 0 ? 0 : size;
        }
        return place(order, size, head(key, prefix, key.length), key, prefix, key.length);
    }

    /// The number of keys below the searched key, see the method above.
    ///
    /// @param head the first four bytes of the searched key after the prefix
    /// @param rest contains the searched key without the prefix, from `from` to `to`
    private int place(int[] order, int size, int head, byte[] rest, int from, int to) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            int slot = order[middle];
            int other = slots[slot];
            if (other < head || other == head && compareRest(slot, rest, from, to) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private boolean equal(int slot, int head, byte[] key) {
        return slots[slot] == head && compareRest(slot, key, prefix, key.length) == 0;
    }

    /// Returns a copy of a key.
    byte[] key(int slot) {
        int at = slots[room + slot];
        int size = (int) Varints.read(bytes, at);
        int from = Varints.end(bytes, at);
        byte[] key = new byte[prefix + size];
        System.arraycopy(bytes, 0, key, 0, prefix);
        System.arraycopy(bytes, from, key, prefix, size);
        return key;
    }

    /// Offset of the newest version of a key.
    int newest(int slot) {
        return (int) SLOT.getAcquire(slots, 2 * room + slot);
    }

    /// Offset of a key's newest version at or before a revision, or [Versions#NONE].
    int newestAt(int slot, long revision) {
        return Versions.newestAt(bytes, newest(slot), revision);
    }

    /// Whether a key exists at a revision.
    boolean existsAt(int slot, long revision) {
        int at = newestAt(slot, revision);
        return at != Versions.NONE && !Versions.tombstone(bytes, at);
    }

    /// Whether a key has a lease at the newest revision. Only for the writer.
    boolean leased(int slot) {
        return Versions.leased(bytes, newest(slot));
    }

    /// Whether a key exists at the newest revision. Only for the writer.
    boolean exists(int slot) {
        return !Versions.tombstone(bytes, newest(slot));
    }

    /// Number of keys that exist at the newest revision. Only for the writer.
    int live() {
        int live = 0;
        for (int slot = 0; slot < size(); slot++) {
            live += exists(slot) ? 1 : 0;
        }
        return live;
    }

    /// Whether a compaction removes so many versions that the leaf should be packed again.
    boolean wasteful(long compacted) {
        int versions = 0;
        int obsolete = 0;
        for (int slot = 0; slot < size(); slot++) {
            versions += versions(slot);
            obsolete += obsolete(slot, compacted);
        }
        return obsolete * WASTE_SHARE > versions;
    }

    /// Reads the version at an offset.
    Hit read(int at, byte[] key) {
        return Versions.read(bytes, at, key);
    }

    /// Number of keys below a bound that exist at a revision.
    int liveBelow(byte[] bound, long revision) {
        int now = counts;
        int sorted = now >>> COUNT_BITS;
        int all = now & ALL;
        int count = 0;
        int below = place(IN_ORDER, sorted, bound);
        for (int slot = 0; slot < below; slot++) {
            count += existsAt(slot, revision) ? 1 : 0;
        }
        for (int slot = sorted; slot < all; slot++) {
            count += compare(slot, bound) < 0 && existsAt(slot, revision) ? 1 : 0;
        }
        return count;
    }

    /// Adds a version to a key. Only for the writer.
    ///
    /// @return false if the leaf has no room for it
    boolean add(int slot, Hit version) {
        if (bytes.length - used < Versions.MAX_BYTES) {
            return false;
        }
        int at = used;
        used = Versions.write(bytes, at, version, newest(slot));
        SLOT.setRelease(slots, 2 * room + slot, at);
        return true;
    }

    /// Adds a key with its first version. Only for the writer.
    ///
    /// @return false if the leaf has no room for it, or the key does not start with the shared
    ///     prefix
    boolean add(Hit version) {
        byte[] key = version.key();
        int slot = size();
        if (slot == room || comparePrefix(key) != 0 || bytes.length - used - Versions.MAX_BYTES
                < key.length - prefix + Varints.MAX) {
            return false;
        }
        boolean inOrder = sorted() && (slot == 0 || compare(slot - 1, key) < 0);
        int rest = key.length - prefix;
        slots[slot] = head(key, prefix, key.length);
        slots[room + slot] = used;
        int from = Varints.write(bytes, used, rest);
        System.arraycopy(key, prefix, bytes, from, rest);
        slots[2 * room + slot] = from + rest;
        used = Versions.write(bytes, from + rest, version, Versions.NONE);
        counts += inOrder ? (1 << COUNT_BITS) + 1 : 1;
        return true;
    }

    /// Returns a copy with room for more versions. Only for the writer.
    Leaf larger(int by) {
        Leaf copy = new Leaf(Arrays.copyOf(bytes, Math.addExact(used, by)), used, slots.clone(),
                prefix, 0, floor);
        copy.counts = counts;
        return copy;
    }

    /// Writes the leaf in the [IndexFormat]. Only for the writer.
    void save(DataOutput out) throws IOException {
        for (int number : new int[] {bytes.length, slots.length, used, prefix, counts}) {
            out.writeInt(number);
        }
        ByteBuffer encoded = ByteBuffer.allocate(slots.length * Integer.BYTES);
        encoded.asIntBuffer().put(slots);
        out.write(encoded.array());
        out.write(bytes, 0, used);
    }

    /// Reads a leaf that [#save] has written.
    static Leaf load(DataInput in) throws IOException {
        byte[] bytes = new byte[in.readInt()];
        int[] slots = new int[in.readInt()];
        int used = in.readInt();
        int prefix = in.readInt();
        Leaf leaf = new Leaf(bytes, used, slots, prefix, 0, -1);
        leaf.counts = in.readInt();
        byte[] encoded = new byte[slots.length * Integer.BYTES];
        in.readFully(encoded);
        ByteBuffer.wrap(encoded).asIntBuffer().get(slots);
        in.readFully(bytes, 0, used);
        return leaf;
    }

    /// Number of versions of a key.
    int versions(int slot) {
        return Versions.olderThan(bytes, newest(slot)) + 1;
    }

    /// Number of versions of a key that a compaction removes.
    int obsolete(int slot, long compacted) {
        int last = newestAt(slot, compacted);
        return last == Versions.NONE ? 0 : Versions.olderThan(bytes, last)
                + (Versions.kept(bytes, last, compacted) ? 0 : 1);
    }

    /// Size of a key in bytes.
    int keySize(int slot) {
        return prefix + (int) Varints.read(bytes, slots[room + slot]);
    }

    /// Copies the end of a key.
    ///
    /// @param skipped number of bytes at the start of the key that are not copied
    void copyKey(int slot, int skipped, byte[] to, int offset) {
        int at = slots[room + slot];
        int from = Varints.end(bytes, at);
        int size = (int) Varints.read(bytes, at);
        int fromPrefix = Math.max(0, prefix - skipped);
        int skippedRest = Math.max(0, skipped - prefix);
        System.arraycopy(bytes, Math.min(skipped, prefix), to, offset, fromPrefix);
        System.arraycopy(bytes, from + skippedRest, to, offset + fromPrefix, size - skippedRest);
    }

    /// Offset of the version before the one at `version`.
    int previous(int version) {
        return Versions.previous(bytes, version);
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

    /// Compares the key in a slot with another key.
    int compare(int slot, byte[] key) {
        int prefixed = comparePrefix(key);
        return prefixed != 0 ? -prefixed : compareRest(slot, key, prefix, key.length);
    }

    /// Compares a key with the shared prefix: zero if the key starts with it, negative if the key
    /// is lower than all keys that do.
    private int comparePrefix(byte[] key) {
        return Arrays.compareUnsigned(key, 0, Math.min(key.length, prefix), bytes, 0, prefix);
    }

    private int compareRest(int slot, byte[] rest, int from, int to) {
        int at = slots[room + slot];
        int size = (int) Varints.read(bytes, at);
        int own = Varints.end(bytes, at);
        return Arrays.compareUnsigned(bytes, own, own + size, rest, from, to);
    }
}
