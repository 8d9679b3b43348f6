package kv.store.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Gatherers;
import kv.store.schema.Varints;

/// Builds a key index from sorted versions: first all leaves, then the branches above them, level
/// by level. Used once, by one thread.
final class IndexBuilder implements SortedVersions {

    /// Leaves and branches keep some room, so that the first changes do not divide them.
    private static final int LEAF_KEYS = Leaf.MAX_KEYS - Leaf.UNSORTED;
    private static final int LEAF_BYTES = LeafPacker.MAX_BYTES / 4 * 3;
    private static final int CHILDREN = Branch.MAX_CHILDREN / 8 * 7;
    private static final int MAX_BUFFER_BYTES = 8 << 20;

    private final Pages pages;
    private final List<Child> leaves = new ArrayList<>();
    /// The next leaf: each whole key, followed by its versions. Versions refer to each other by
    /// distances, so they can be copied into the leaf unchanged.
    private byte[] bytes = new byte[0];
    private int used;
    private int count;
    private final int[] keyStarts = new int[LEAF_KEYS + 1];
    private final int[] keyEnds = new int[LEAF_KEYS];
    private final int[] newest = new int[LEAF_KEYS];
    /// The last key of the previous leaf; null before the first leaf.
    private byte[] lastKey;

    /// A finished node.
    ///
    /// @param low its lower bound; null for the first node of a level
    /// @param live number of its keys that exist
    private record Child(Node node, byte[] low, int live) {
    }

    IndexBuilder(Pages pages) {
        this.pages = pages;
    }

    /// Adds a version. The first version of a key may be a tombstone that a compaction has kept.
    @Override
    public void add(byte[] from, int key, int version, int end) {
        if (count > 0 && Arrays.equals(
                bytes, keyStarts[count - 1], keyEnds[count - 1], from, key, version)) {
            addVersion(Versions.read(from, version, null));
        } else {
            addKey(from, key, version, end);
        }
    }

    KeyIndex finish() {
        if (count == 0) {
            return new KeyIndex(pages);
        }
        finishLeaf();
        List<Child> level = leaves;
        while (level.size() > 1) {
            level = level.stream()
                    .gather(Gatherers.windowFixed(CHILDREN)).map(IndexBuilder::branch).toList();
        }
        return new KeyIndex(level.getFirst().node(), level.getFirst().live(), pages);
    }

    private void addKey(byte[] from, int key, int version, int end) {
        if (count == LEAF_KEYS || used > LEAF_BYTES && tooLargeFor(from, key, version)) {
            finishLeaf();
        }
        bytes = Buffers.withRoom(bytes, used, end - key);
        System.arraycopy(from, key, bytes, used, end - key);
        keyStarts[count] = used;
        keyEnds[count] = used + version - key;
        newest[count] = keyEnds[count];
        used += end - key;
        count++;
    }

    private void addVersion(Hit version) {
        int at = used;
        bytes = Buffers.withRoom(bytes, at, Versions.MAX_BYTES);
        used = Versions.write(bytes, at, version, newest[count - 1]);
        newest[count - 1] = at;
    }

    /// Whether the next leaf is too large to get this key, which may shorten its prefix.
    private boolean tooLargeFor(byte[] from, int key, int keyEnd) {
        return used > MAX_BUFFER_BYTES || packedBytes(prefix(from, key, keyEnd)) > LEAF_BYTES;
    }

    /// The size of the prefix that the keys of the next leaf share, if this key is the last.
    private int prefix(byte[] from, int key, int keyEnd) {
        return Bounds.commonPrefix(bytes, 0, keyEnds[0], from, key, keyEnd);
    }

    /// The size of the keys and versions of the next leaf without their prefix.
    private int packedBytes(int prefix) {
        return used - count * prefix;
    }

    private void finishLeaf() {
        Leaf leaf = pages.loaded(leaf());
        byte[] low = lastKey == null ? null : Bounds.between(lastKey, leaf.key(0));
        leaves.add(new Child(leaf, low, leaf.live()));
        lastKey = leaf.key(count - 1);
        count = 0;
        used = 0;
    }

    private Leaf leaf() {
        int prefix = prefix(bytes, keyStarts[count - 1], keyEnds[count - 1]);
        int size = prefix + packedBytes(prefix);
        for (int i = 0; i < count; i++) {
            size += Varints.size(keyEnds[i] - keyStarts[i] - prefix);
        }
        Leaf leaf = new Leaf(new Leaf.Shape(prefix,
                Math.addExact(size, LeafPacker.MIN_SPARE_BYTES), count + Leaf.UNSORTED), -1);
        leaf.append(bytes, 0, prefix);
        keyStarts[count] = used;
        for (int i = 0; i < count; i++) {
            int rest = keyStarts[i] + prefix;
            int key = leaf.end;
            leaf.end = Varints.write(leaf.bytes, key, keyEnds[i] - rest);
            int version = leaf.end + newest[i] - rest;
            leaf.append(bytes, rest, keyStarts[i + 1] - rest);
            leaf.setSlot(i, key, version);
        }
        return leaf.filled(count);
    }

    private static Child branch(List<Child> children) {
        Branch branch = new Branch(0, children.stream().map(Child::node).toArray(Node[]::new),
                children.stream().mapToInt(Child::live).toArray(),
                new Bounds(children.stream().skip(1).map(Child::low).toArray(byte[][]::new)));
        return new Child(branch, children.getFirst().low(), branch.totalLive());
    }
}
