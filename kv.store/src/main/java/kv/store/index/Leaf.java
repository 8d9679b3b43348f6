package kv.store.index;

import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.Consumer;
import kv.store.file.CheckedFile;
import kv.store.schema.Varints;

/// A leaf of the tree: some hundred keys with their versions, as bytes in the [LeafLayout].
///
/// **Sharing.** The writer only appends, while readers use the leaf: a key gets the next free slot,
/// and a version becomes visible when its offset is written to the slot of its key. A reader
/// ignores all versions above its revision, and so all keys that were added later. The first keys,
/// up to [#sorted], are in order; the few after them are not. When there is no more room, a new
/// leaf replaces this one, see [LeafPacker]. Published trees keep the old one.
///
/// A long history continues outside the leaf, in [OldVersions]. The newest version is always here.
final class Leaf extends LeafLayout implements Node {

    /// Maximum number of keys.
    static final int MAX_KEYS = 512;
    /// Number of keys that may be added out of order before the leaf is sorted again.
    static final int UNSORTED = 48;

    /// A leaf is packed again when obsolete versions are more than one in this many.
    private static final int WASTE_SHARE = 8;

    private static final int COUNT_BITS = 16;
    private static final int ALL = (1 << COUNT_BITS) - 1;
    private static final int[] IN_ORDER = new int[MAX_KEYS];
    private static final OldVersions[] NO_OLD_VERSIONS = {};

    static {
        Arrays.setAll(IN_ORDER, slot -> slot);
    }

    /// For [IndexPublisher]: the edit in which the leaf was packed or its count has changed, and
    /// its count before that edit; -1 if that is not known yet.
    long edit;
    int publishedLive;

    /// The compact revision for which the leaf was last packed.
    private final long floor;
    /// Two numbers in one, so that they change together. Upper half: the number of keys that are in
    /// order. Lower half: the number of all keys.
    private volatile int counts;
    /// By slot; null or missing for a key without any. Set before readers see the leaf.
    private OldVersions[] old = NO_OLD_VERSIONS;

    /// Creates an empty leaf with an array of its own.
    ///
    /// @param floor revision of the newest compaction
    Leaf(Shape shape, long floor) {
        this(new byte[shape.sizeBytes()], 0, shape, floor);
    }

    private Leaf(byte[] bytes, int offset, Shape shape, long floor) {
        super(bytes, offset, shape);
        this.floor = floor;
    }

    /// Completes a new leaf whose first `size` slots are set and in order, and returns it.
    Leaf filled(int size) {
        counts = size << COUNT_BITS | size;
        return this;
    }

    /// Sets the old versions of a key of a new leaf.
    void setOld(int slot, OldVersions versions) {
        if (versions != OldVersions.NONE) {
            old = slot < old.length ? old : Arrays.copyOf(old, slot + 1);
            old[slot] = versions;
        }
    }

    OldVersions old(int slot) {
        return slot < old.length && old[slot] != null ? old[slot] : OldVersions.NONE;
    }

    /// The old versions of a key that can be read after a compaction.
    OldVersions oldAfter(int slot, long compacted) {
        OldVersions all = old(slot);
        return all == OldVersions.NONE || newestAt(slot, compacted) != Versions.NONE
                ? OldVersions.NONE : all.afterCompaction(compacted);
    }

    /// The heap that the old versions of all keys take.
    long oldBytes() {
        long sum = 0;
        for (int slot = 0; slot < old.length; slot++) {
            sum += old(slot).heapBytes();
        }
        return sum;
    }

    /// Number of keys, including deleted ones.
    int size() {
        return counts & ALL;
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
            int at = keyAt(slot);
            int from = Varints.end(bytes, at);
            int place = place(order, slot, headAt(slot),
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
        // The hints belong to slots, so they help only where the slots are in order.
        for (int slot = SLOTS_PER_HINT; order == IN_ORDER && slot < high; slot += SLOTS_PER_HINT) {
            int hint = hintAt(slot);
            low = hint < head ? slot + 1 : low;
            high = hint > head ? slot : high;
        }
        while (low < high) {
            int middle = (low + high) >>> 1;
            int slot = order[middle];
            int other = headAt(slot);
            if (other < head || other == head && compareRest(slot, rest, from, to) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private boolean equal(int slot, int head, byte[] key) {
        return headAt(slot) == head && compareRest(slot, key, prefix, key.length) == 0;
    }

    /// Returns a copy of a key.
    byte[] key(int slot) {
        int at = keyAt(slot);
        int size = (int) Varints.read(bytes, at);
        int from = Varints.end(bytes, at);
        byte[] key = new byte[prefix + size];
        System.arraycopy(bytes, start, key, 0, prefix);
        System.arraycopy(bytes, from, key, prefix, size);
        return key;
    }

    /// A key's newest version at or before a revision, which may be a tombstone; null if there is
    /// none.
    ///
    /// @param key the key for the result; null to copy it from the leaf
    Hit versionAt(int slot, long revision, byte[] key) {
        int at = newestAt(slot, revision);
        if (at == Versions.NONE && old(slot) == OldVersions.NONE) {
            return null;
        }
        byte[] whole = key == null ? key(slot) : key;
        return at == Versions.NONE ? old(slot).newestAt(revision, whole) : read(at, whole);
    }

    /// Offset of a key's newest version at or before a revision; [Versions#NONE] if it is not in
    /// the leaf.
    private int newestAt(int slot, long revision) {
        return Versions.newestAt(bytes, newest(slot), revision);
    }

    /// Whether a key exists at a revision.
    boolean existsAt(int slot, long revision) {
        int at = newestAt(slot, revision);
        if (at != Versions.NONE) {
            return !Versions.tombstone(bytes, at);
        }
        Hit version = old(slot).newestAt(revision, null);
        return version != null && !version.tombstone();
    }

    /// Whether a key has a lease at the newest revision. Only for the writer.
    boolean leased(int slot) {
        return Versions.leased(bytes, newest(slot));
    }

    /// Whether a key exists at the newest revision. Only for the writer.
    boolean exists(int slot) {
        return !Versions.tombstone(bytes, newest(slot));
    }

    /// Reads the newest version of every existing key, without the key. Only for the writer.
    void forEachLive(Consumer<Hit> action) {
        for (int slot = 0; slot < size(); slot++) {
            if (exists(slot)) {
                action.accept(read(newest(slot), null));
            }
        }
    }

    /// Number of keys that exist at the newest revision. Only for the writer.
    int live() {
        return liveAt(Long.MAX_VALUE);
    }

    /// Number of keys that exist at a revision.
    int liveAt(long revision) {
        return existing(0, size(), revision);
    }

    /// Whether a compaction removes so many versions that the leaf should be packed again.
    boolean wasteful(long compacted) {
        int versions = 0;
        int obsolete = 0;
        for (int slot = 0; slot < size(); slot++) {
            if (oldAfter(slot, compacted) != old(slot)) {
                return true;
            }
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
    ///
    /// @param live number of all keys of the leaf that exist at that revision
    int liveBelow(byte[] bound, long revision, int live) {
        int now = counts;
        int sorted = now >>> COUNT_BITS;
        int all = now & ALL;
        int below = place(IN_ORDER, sorted, bound);
        // Reads no versions if all keys exist, and otherwise those on the shorter side.
        int count = live == all ? below : below < sorted / 2 ? existing(0, below, revision)
                : live - existing(below, all, revision);
        for (int slot = sorted; slot < all; slot++) {
            count += compare(slot, bound) < 0 && existsAt(slot, revision) ? 1 : 0;
        }
        return count;
    }

    private int existing(int fromSlot, int toSlot, long revision) {
        int count = 0;
        for (int slot = fromSlot; slot < toSlot; slot++) {
            count += existsAt(slot, revision) ? 1 : 0;
        }
        return count;
    }

    /// Adds a version to a key. Only for the writer.
    ///
    /// @return false if the leaf has no room for it
    boolean add(int slot, Hit version) {
        if (free() < Versions.MAX_BYTES) {
            return false;
        }
        int at = end;
        end = Versions.write(bytes, at, version, newest(slot));
        setNewest(slot, at);
        return true;
    }

    /// Adds a key with its first version. Only for the writer.
    ///
    /// @return false if the leaf has no room for it, or the key does not start with the shared
    ///     prefix
    boolean add(Hit version) {
        byte[] key = version.key();
        int slot = size();
        int rest = key.length - prefix;
        if (slot == slots() || comparePrefix(key) != 0
                || free() - Versions.MAX_BYTES < rest + Varints.MAX) {
            return false;
        }
        boolean inOrder = sorted() && (slot == 0 || compare(slot - 1, key) < 0);
        if (!inOrder && slot - (counts >>> COUNT_BITS) == UNSORTED) {
            return false;
        }
        int at = end;
        end = Varints.write(bytes, at, rest);
        append(key, prefix, rest);
        setSlot(slot, at, end);
        end = Versions.write(bytes, end, version, Versions.NONE);
        counts += inOrder ? (1 << COUNT_BITS) + 1 : 1;
        return true;
    }

    /// Returns a copy with room for more versions. Only for the writer.
    Leaf larger(int by) {
        return new Leaf(new Shape(prefix, Math.addExact(used(), by), slots()), floor).copyOf(this);
    }

    /// Returns a copy in a part of a page. Only for the writer.
    Leaf copyTo(byte[] page, int offset) {
        return new Leaf(page, offset, shape(), floor).copyOf(this);
    }

    private Leaf copyOf(Leaf original) {
        copyBytes(original);
        counts = original.counts;
        old = original.old;
        edit = original.edit;
        publishedLive = original.publishedLive;
        return this;
    }

    /// Writes the leaf in the [IndexFormat]. It must not change meanwhile.
    void save(DataOutput out) throws IOException {
        for (int number : new int[] {prefix, shape().capacity(), slots(), counts}) {
            out.writeInt(number);
        }
        writeBytes(out);
    }

    /// Reads a leaf that [#save] has written. Checks each size for which memory is taken, but not
    /// the versions, which would slow the start.
    static Leaf load(DataInputStream in) throws IOException {
        int prefix = in.readInt();
        int capacity = in.readInt();
        int slots = CheckedFile.readSize(in);
        int counts = in.readInt();
        int used = CheckedFile.readSize(in);
        // The free room is not in the file, so the file's size does not limit it.
        int free = Math.min(capacity - used, LeafPacker.MAX_BYTES);
        Leaf leaf = new Leaf(new Shape(prefix, used + free, slots), -1);
        leaf.counts = counts;
        leaf.readBytes(in, used);
        requireValid(leaf.size() > 0);
        for (int slot = 0; slot < leaf.size(); slot++) {
            requireValid(leaf.keySize(slot) <= used);
        }
        return leaf;
    }

    private static void requireValid(boolean valid) throws IOException {
        if (!valid) {
            throw new IOException("it has a leaf with an invalid size");
        }
    }

    /// Number of versions of a key in the leaf.
    int versions(int slot) {
        return Versions.olderThan(bytes, newest(slot)) + 1;
    }

    /// Number of versions of a key that a compaction removes from the leaf.
    int obsolete(int slot, long compacted) {
        int last = newestAt(slot, compacted);
        return last == Versions.NONE ? 0 : Versions.olderThan(bytes, last)
                + (Versions.tombstone(bytes, last) ? 1 : 0);
    }

    /// Size of a key in bytes.
    int keySize(int slot) {
        return prefix + (int) Varints.read(bytes, keyAt(slot));
    }

    /// Copies the end of a key.
    ///
    /// @param skipped number of bytes at the start of the key that are not copied
    void copyKey(int slot, int skipped, byte[] to, int offset) {
        int at = keyAt(slot);
        int from = Varints.end(bytes, at);
        int size = (int) Varints.read(bytes, at);
        int fromPrefix = Math.max(0, prefix - skipped);
        int skippedRest = Math.max(0, skipped - prefix);
        System.arraycopy(bytes, start + Math.min(skipped, prefix), to, offset, fromPrefix);
        System.arraycopy(bytes, from + skippedRest, to, offset + fromPrefix, size - skippedRest);
    }

    /// Offset of the version before the one at `version`.
    int previous(int version) {
        return Versions.previous(bytes, version);
    }

    /// Compares the key in a slot with another key.
    int compare(int slot, byte[] key) {
        int prefixed = comparePrefix(key);
        return prefixed != 0 ? -prefixed : compareRest(slot, key, prefix, key.length);
    }

    /// Compares a key with the shared prefix: zero if the key starts with it, negative if the key
    /// is lower than all keys that do.
    private int comparePrefix(byte[] key) {
        return Arrays.compareUnsigned(
                key, 0, Math.min(key.length, prefix), bytes, start, start + prefix);
    }

    private int compareRest(int slot, byte[] rest, int from, int to) {
        int at = keyAt(slot);
        int size = (int) Varints.read(bytes, at);
        int own = Varints.end(bytes, at);
        return Arrays.compareUnsigned(bytes, own, own + size, rest, from, to);
    }
}
