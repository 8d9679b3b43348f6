package kv.store.index;

import java.io.DataOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.function.Supplier;

/// Writes the versions of an index up to a revision as one [SortedRun], which an [IndexLoader]
/// merges with later ones. Used once, by any thread, while the index changes.
///
/// It takes the newest tree again for each leaf, and so keeps no more than one page in memory.
/// Every tree gives the same result, because newer versions are left out.
public final class IndexWriter {

    private final long revision;
    private final SortedRun run = new SortedRun();
    private final Uncompacted target;
    /// The current key, followed by the record of a version.
    private byte[] entry = new byte[0];
    private int keySize;
    private int[] offsets = new int[1];
    /// The lower bound of the next leaf; null after the last one.
    private byte[] next = new byte[0];

    private IndexWriter(long compacted, long revision, DataOutput out) {
        this.revision = revision;
        target = new Uncompacted(compacted, (bytes, key, version, end) -> {
            run.add(bytes, key, version, end);
            run.moveFullPages(out);
        });
    }

    /// Writes the versions that can be read from `compacted` to `revision`. No compaction may
    /// remove any of them meanwhile.
    ///
    /// @param trees returns a tree that was published at `revision` or later
    public static void write(Supplier<IndexRoot> trees, long compacted, long revision,
            DataOutput out) throws IOException {
        try {
            IndexWriter writer = new IndexWriter(compacted, revision, out);
            while (writer.next != null) {
                writer.nextLeaf(trees);
            }
            writer.target.flush();
            writer.run.moveRest(out);
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    private void nextLeaf(Supplier<IndexRoot> trees) {
        byte[] from = next;
        Leaf leaf = advance(trees.get());
        int[] order = leaf.order();
        // The leaf may have been joined with one that is already written.
        for (int at = leaf.place(order, order.length, from); at < order.length; at++) {
            key(leaf, order[at]);
        }
    }

    private Leaf advance(IndexRoot tree) {
        Path path = new Path();
        path.descend(tree.root(), next);
        next = path.end();
        return path.leaf;
    }

    private void key(Leaf leaf, int slot) {
        keySize = leaf.keySize(slot);
        entry = Buffers.withRoom(entry, 0, keySize + Versions.MAX_BYTES);
        leaf.copyKey(slot, 0, entry, 0);
        leaf.old(slot).forEachChunk(this);
        versions(leaf.bytes, leaf.newest(slot));
    }

    /// Writes a chain of versions of the current key, oldest first.
    void versions(byte[] records, int newest) {
        int count = 0;
        for (int at = Versions.newestAt(records, newest, revision); at != Versions.NONE;
                at = Versions.previous(records, at)) {
            offsets = count < offsets.length ? offsets : Arrays.copyOf(offsets, 2 * count);
            offsets[count++] = at;
        }
        while (count > 0) {
            Hit version = Versions.read(records, offsets[--count], null);
            target.add(entry, 0, keySize, Versions.write(entry, keySize, version, Versions.NONE));
        }
    }
}
