package kv.store.index;

import java.util.Arrays;
import kv.store.schema.Varints;

/// Builds leaves that replace existing ones: sorted, without compacted versions, and with room for
/// more. Confined to the writer.
final class LeafPacker {

    /// Size in bytes above which the keys of a leaf are divided among several leaves, so that a
    /// change copies few bytes. A single long key may exceed it.
    static final int MAX_BYTES = 32 << 10;
    static final int MIN_SPARE_BYTES = 1 << 10;
    private static final int MAX_SCRATCH_BYTES = 1 << 20;
    private static final int SPARE_SHARE = 8;
    private static final int GROWTH_SHARE = 4;
    /// Estimated size of a version in bytes, used to divide the keys.
    private static final int VERSION_BYTES = 14;

    private final Leaf[] leaves = new Leaf[2 * Leaf.MAX_KEYS];
    private final int[] slots = new int[2 * Leaf.MAX_KEYS];
    /// For each key, the number of its versions that remain after the compaction.
    private final int[] versions = new int[2 * Leaf.MAX_KEYS];
    private final long[] weights = new long[2 * Leaf.MAX_KEYS + 1];
    private int size;
    private byte[] bytes = new byte[2 * MAX_BYTES];
    private int used;
    /// The offset of the version that was written last.
    private int newest;
    private long floor;

    /// Creates a leaf without keys.
    static Leaf empty() {
        return empty(0);
    }

    private static Leaf empty(int keyBytes) {
        return new Leaf(new Leaf.Shape(0, MIN_SPARE_BYTES + keyBytes, Leaf.UNSORTED), -1);
    }

    /// Whether two neighbouring leaves are so small that one leaf should replace both.
    static boolean joinable(Leaf left, Leaf right) {
        return left.size() + right.size() <= Leaf.MAX_KEYS / 2
                && joinedBytes(left, right) <= MAX_BYTES / 2;
    }

    /// The size of two leaves in one. Their keys grow by the part of their prefix that differs.
    private static long joinedBytes(Leaf left, Leaf right) {
        long shared = Bounds.commonPrefix(left.bytes, left.start, left.start + left.prefix,
                right.bytes, right.start, right.start + right.prefix);
        return left.size() * (left.prefix - shared) + left.used()
                + right.size() * (right.prefix - shared) + right.used();
    }

    /// Returns a copy of a leaf with room for more versions of its keys; null if the leaf should be
    /// packed instead, because it has grown too large or may contain compacted versions.
    static Leaf enlarged(Leaf full, long compacted) {
        boolean large = full.used() > MAX_BYTES;
        boolean reducible =
                large && (full.size() > 1 || full.versions(0) > OldVersions.MAX_CHUNK_VERSIONS);
        return full.floor() != compacted || reducible ? null
                : full.larger(Math.max(full.used() / (large ? 2 : GROWTH_SHARE), MIN_SPARE_BYTES));
    }

    /// Creates the leaves that replace a leaf without room for another version.
    ///
    /// @param slot the slot of the version's key; -1 if the leaf does not contain the key
    /// @param compacted revision of the newest compaction
    Branch makeRoom(Leaf full, int slot, Hit version, long compacted) {
        if (full.size() == 0) {
            return Branch.of(new Bounds(), empty(version.key().length));
        }
        boolean ascending = slot < 0 && full.sorted()
                && full.compare(full.size() - 1, version.key()) < 0;
        return pack(compacted, version.key(), ascending, full);
    }

    /// Creates the leaves that replace neighbouring leaves after a compaction.
    Branch compact(long compacted, Leaf... old) {
        return pack(compacted, null, false, old);
    }

    /// Packs the keys of the old leaves into new ones.
    ///
    /// @param added a key for which there must be room, or null
    /// @param ascending whether keys arrive in ascending order; then the last leaf gets more free
    ///     room
    private Branch pack(long compacted, byte[] added, boolean ascending, Leaf... old) {
        floor = compacted;
        collect(old);
        Branch packed = size == 0 ? Branch.of(new Bounds()) : divide(added, ascending);
        Arrays.fill(leaves, 0, size, null);
        if (bytes.length > MAX_SCRATCH_BYTES) {
            bytes = new byte[2 * MAX_BYTES];
        }
        return packed;
    }

    private Branch divide(byte[] added, boolean ascending) {
        weigh(added);
        if (size <= Leaf.MAX_KEYS - Leaf.UNSORTED && weights[size] <= MAX_BYTES || size == 1) {
            return Branch.of(new Bounds(), leaf(0, size, added, ascending));
        }
        int middle = middle(weights[size] / 8 * (ascending ? 7 : 4));
        Leaf left = leaf(0, middle, null, false);
        // The added key may shorten the prefix so much that the right part must be divided again.
        boolean fits = ascending && weights[size] - weights[middle] <= MAX_BYTES;
        Leaf right = leaf(middle, size, fits ? added : null, fits);
        return Branch.of(new Bounds(Bounds.between(key(middle - 1), key(middle))), left, right);
    }

    private void collect(Leaf... old) {
        size = 0;
        for (Leaf leaf : old) {
            for (int slot : leaf.order()) {
                versions[size] = leaf.versions(slot) - leaf.obsolete(slot, floor);
                if (versions[size] > 0) {
                    leaves[size] = leaf;
                    slots[size] = slot;
                    size++;
                }
            }
        }
    }

    /// Estimates the sizes of the keys, without the prefix that they and `added` share.
    private void weigh(byte[] added) {
        int prefix = prefix(0, size, added);
        for (int i = 0; i < size; i++) {
            weights[i + 1] = weights[i] + leaves[i].keySize(slots[i]) - prefix
                    + (long) staying(versions[i]) * VERSION_BYTES;
        }
    }

    /// How many of a key's versions stay in its leaf. The others become [OldVersions].
    private static int staying(int versions) {
        return (versions - 1) % OldVersions.MAX_CHUNK_VERSIONS + 1;
    }

    private int prefix(int from, int to, byte[] added) {
        byte[] first = key(from);
        int prefix = Bounds.commonPrefix(first, key(to - 1));
        return added == null ? prefix : Math.min(prefix, Bounds.commonPrefix(first, added));
    }

    /// Finds the key at which the leaf is divided, so that both parts have about the same size. At
    /// least one key is on either side.
    private int middle(long weight) {
        int at = 1;
        while (at < size - 1 && (weights[at] + weights[at + 1]) / 2 < weight) {
            at++;
        }
        return at;
    }

    private byte[] key(int at) {
        return leaves[at].key(slots[at]);
    }

    private Leaf leaf(int from, int to, byte[] added, boolean ascending) {
        int count = to - from;
        int prefix = prefix(from, to, added);
        int room = Math.min(Leaf.MAX_KEYS, count * (ascending ? 2 : 1) + Leaf.UNSORTED);
        int[] offsets = new int[2 * count];
        OldVersions[] old = new OldVersions[count];
        used = 0;
        reserve(prefix);
        System.arraycopy(key(from), 0, bytes, 0, prefix);
        used = prefix;
        for (int i = 0; i < count; i++) {
            offsets[2 * i] = used;
            copyKey(from + i, prefix);
            old[i] = copyVersions(leaves[from + i], slots[from + i], versions[from + i]);
            offsets[2 * i + 1] = newest;
        }
        int spare = ascending ? (int) Math.min((long) used * (room - count) / count, MAX_BYTES)
                : used / SPARE_SHARE;
        int capacity = Math.addExact(used, Math.max(spare, MIN_SPARE_BYTES)
                + (added == null ? 0 : added.length));
        Leaf leaf = new Leaf(new Leaf.Shape(prefix, capacity, room), floor);
        leaf.append(bytes, 0, used);
        for (int i = 0; i < count; i++) {
            leaf.setSlot(i, leaf.start + offsets[2 * i], leaf.start + offsets[2 * i + 1]);
            leaf.setOld(i, old[i]);
        }
        return leaf.filled(count);
    }

    /// Copies a key without the shared prefix.
    private void copyKey(int at, int prefix) {
        int rest = leaves[at].keySize(slots[at]) - prefix;
        reserve(rest + Varints.MAX);
        int start = Varints.write(bytes, used, rest);
        leaves[at].copyKey(slots[at], prefix, bytes, start);
        used = start + rest;
    }

    /// Copies the newest `count` versions of a key.
    ///
    /// @return the old versions of the key, with those for which the new leaf has no room
    private OldVersions copyVersions(Leaf leaf, int slot, int count) {
        OldVersions old = leaf.oldAfter(slot, floor);
        int version = leaf.newest(slot);
        newest = Versions.NONE;
        if (count == 1) {
            write(leaf.read(version, null));
            return old;
        }
        int[] kept = new int[count];
        for (int i = count - 1; i >= 0; i--) {
            kept[i] = version;
            version = leaf.previous(version);
        }
        int oldest = used;
        for (int i = 0; i < count; i++) {
            if (i > 0 && i % OldVersions.MAX_CHUNK_VERSIONS == 0) {
                old = old.withChunk(bytes, oldest, newest, used);
                used = oldest;
                newest = Versions.NONE;
            }
            write(leaf.read(kept[i], null));
        }
        return old;
    }

    /// Appends the version that follows the one at [#newest].
    private void write(Hit version) {
        reserve(Versions.MAX_BYTES);
        int at = used;
        used = Versions.write(bytes, at, version, newest);
        newest = at;
    }

    private void reserve(int more) {
        bytes = Buffers.withRoom(bytes, used, more);
    }
}
