package kv.store.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kv.store.schema.Varints;

/// Builds a key index from sorted versions: first all leaves, then the branches above them, level
/// by level. It never repeats a prefix that the index stores once. Used once, by one thread.
final class IndexBuilder implements SortedVersions {

    /// Leaves and branches keep some room, so that the first changes do not divide them.
    private static final int LEAF_KEYS = Leaf.MAX_KEYS - Leaf.UNSORTED;
    private static final int LEAF_BYTES = LeafPacker.MAX_BYTES / 4 * 3;
    private static final int CHILDREN = Branch.MAX_CHILDREN / 8 * 7;

    private final Pages pages;
    private final List<Child> leaves = new ArrayList<>();
    /// The next leaf: each key without the bytes that it shares with the first one, followed by its
    /// versions. Versions refer to each other by distances, so they can be copied unchanged.
    private byte[] bytes = new byte[0];
    private int used;
    private final Key[] keys = new Key[LEAF_KEYS];
    private int count;
    /// The sum of the bytes that the keys share with the first one.
    private long omittedBytes;

    /// A key of the next leaf.
    private static final class Key {

        /// Number of bytes at its start that are only stored with the first key.
        int omitted;
        /// The offsets of the rest of the key, of its oldest and its newest version, and after it.
        int start;
        int oldest;
        int newest;
        int end;
        int versions;
        OldVersions old;

        int size() {
            return omitted + oldest - start;
        }
    }

    /// A finished node.
    ///
    /// @param first its first leaf
    /// @param last its last leaf
    /// @param live number of its keys that exist
    private record Child(Node node, Leaf first, Leaf last, int live) {
    }

    IndexBuilder(Pages pages) {
        this.pages = pages;
        Arrays.setAll(keys, unused -> new Key());
    }

    /// Adds a version. The first version of a key may be a tombstone that a compaction has kept.
    @Override
    public void add(byte[] from, int key, int version, int end) {
        if (count == 0) {
            addKey(0, from, key, version, end);
            return;
        }
        Key last = keys[count - 1];
        int shared = Bounds.commonPrefix(bytes, 0, keys[0].oldest, from, key, version);
        if (shared >= last.omitted && Arrays.equals(
                bytes, last.start, last.oldest, from, key + last.omitted, version)) {
            addVersion(last, Versions.read(from, version, null));
        } else if (count == LEAF_KEYS || packedBytes(shared) > LEAF_BYTES) {
            finishLeaf();
            addKey(0, from, key, version, end);
        } else {
            addKey(shared, from, key + shared, version, end);
        }
    }

    /// Adds a sorted leaf with at least one key, in the place of its versions.
    ///
    /// @param live number of its keys that exist
    void addLeaf(Leaf sorted, int live) {
        Leaf leaf = pages.loaded(sorted);
        leaves.add(new Child(leaf, leaf, leaf, live));
    }

    KeyIndex finish() {
        if (count > 0) {
            finishLeaf();
        }
        if (leaves.isEmpty()) {
            return new KeyIndex(pages);
        }
        List<Child> level = leaves;
        while (level.size() > 1) {
            List<Child> parents = new ArrayList<>();
            for (int from = 0; from < level.size(); from += CHILDREN) {
                parents.add(branch(level.subList(from, Math.min(from + CHILDREN, level.size()))));
            }
            level = parents;
        }
        return new KeyIndex(level.getFirst().node(), level.getFirst().live(), pages);
    }

    private void addKey(int omitted, byte[] from, int rest, int version, int end) {
        bytes = Buffers.withRoom(bytes, used, end - rest);
        System.arraycopy(from, rest, bytes, used, end - rest);
        Key key = keys[count++];
        key.omitted = omitted;
        key.start = used;
        key.oldest = used + version - rest;
        key.newest = key.oldest;
        used += end - rest;
        key.end = used;
        key.versions = 1;
        key.old = OldVersions.NONE;
        omittedBytes += omitted;
    }

    private void addVersion(Key key, Hit version) {
        if (key.versions == OldVersions.MAX_CHUNK_VERSIONS) {
            key.old = key.old.withChunk(bytes, key.oldest, key.newest, used);
            key.versions = 0;
            key.newest = Versions.NONE;
            used = key.oldest;
        }
        int at = used;
        bytes = Buffers.withRoom(bytes, at, Versions.MAX_BYTES);
        used = Versions.write(bytes, at, version, key.newest);
        key.newest = at;
        key.end = used;
        key.versions++;
    }

    /// The size of the keys and versions of the next leaf without a prefix that they share.
    private long packedBytes(int prefix) {
        return used + omittedBytes - (long) count * prefix;
    }

    private void finishLeaf() {
        Leaf leaf = leaf();
        addLeaf(leaf, leaf.live());
        count = 0;
        used = 0;
        omittedBytes = 0;
    }

    private Leaf leaf() {
        int prefix = count == 1 ? keys[0].size() : keys[count - 1].omitted;
        long size = prefix + packedBytes(prefix) + LeafPacker.MIN_SPARE_BYTES;
        for (int i = 0; i < count; i++) {
            size += Varints.size(keys[i].size() - prefix);
        }
        Leaf leaf = new Leaf(
                new Leaf.Shape(prefix, Math.toIntExact(size), count + Leaf.UNSORTED), -1);
        leaf.append(bytes, 0, prefix);
        for (int i = 0; i < count; i++) {
            Key key = keys[i];
            int at = leaf.end;
            leaf.end = Varints.write(leaf.bytes, at, key.size() - prefix);
            leaf.append(bytes, prefix, Math.max(0, key.omitted - prefix));
            int rest = i == 0 ? prefix : key.start;
            int version = leaf.end + key.newest - rest;
            leaf.append(bytes, rest, key.end - rest);
            leaf.setSlot(i, at, version);
            leaf.setOld(i, key.old);
        }
        return leaf.filled(count);
    }

    private static Child branch(List<Child> children) {
        Bounds bounds = new Bounds(children.size() - 1, child -> {
            Leaf left = children.get(child - 1).last();
            return Bounds.between(left.key(left.size() - 1), children.get(child).first().key(0));
        });
        Branch branch = new Branch(0, children.stream().map(Child::node).toArray(Node[]::new),
                children.stream().mapToInt(Child::live).toArray(), bounds);
        return new Child(
                branch, children.getFirst().first(), children.getLast().last(), branch.totalLive());
    }
}
