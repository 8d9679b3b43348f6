package kv.store.index;

import java.util.Arrays;

/// Copies a leaf as it was at a revision, while the writer appends to it. Any thread; stateless.
///
/// The version records keep their positions, and only the slots are rebuilt. So the copy may
/// contain unreferenced records of later revisions, until it is packed again.
final class LeafAtRevision {

    private LeafAtRevision() {
    }

    /// Returns a sorted leaf, which may have no keys.
    ///
    /// @param from the lowest key to include
    static Leaf of(Leaf leaf, byte[] from, long revision) {
        int[] order = leaf.order();
        int first = leaf.place(order, order.length, from);
        int[] newest = new int[order.length];
        int last = Versions.NONE;
        int returningBytes = 0;
        for (int at = first; at < order.length; at++) {
            newest[at] = Versions.newestAt(leaf.bytes, leaf.newest(order[at]), revision);
            last = Math.max(last, newest[at]);
            if (newest[at] == Versions.NONE && leaf.old(order[at]) != OldVersions.NONE) {
                last = Math.max(last, leaf.newest(order[at]));
                returningBytes += leaf.old(order[at]).lastChunk(revision).length;
            }
        }
        Leaf.Shape shape = leaf.shape();
        Leaf copy = new Leaf(
                new Leaf.Shape(shape.prefix(), shape.capacity() + returningBytes, shape.slots()),
                -1);
        if (last != Versions.NONE) {
            copy.append(leaf.bytes, leaf.start, Versions.end(leaf.bytes, last) - leaf.start);
        }
        return copy.filled(fillSlots(copy, leaf, Arrays.copyOfRange(order, first, order.length),
                Arrays.copyOfRange(newest, first, order.length), revision));
    }

    /// @param newest for each slot, the offset of the key's version at the revision, if that
    ///     version is in the leaf
    /// @return the number of keys
    private static int fillSlots(Leaf copy, Leaf leaf, int[] slots, int[] newest, long revision) {
        int shift = copy.start - leaf.start;
        int size = 0;
        for (int at = 0; at < slots.length; at++) {
            OldVersions old = leaf.old(slots[at]);
            int version = newest[at] + shift;
            if (newest[at] == Versions.NONE) {
                // A key's newest version must be in the leaf, so its chunk is copied back.
                byte[] chunk = old.lastChunk(revision);
                if (chunk.length == 0) {
                    continue;
                }
                version = copy.end + old.offsetInLastChunk(revision);
                copy.append(chunk, 0, chunk.length);
                old = old.beforeLastChunk(revision);
            }
            copy.setSlot(size, leaf.keyAt(slots[at]) + shift, version);
            copy.setOld(size++, old);
        }
        return size;
    }
}
