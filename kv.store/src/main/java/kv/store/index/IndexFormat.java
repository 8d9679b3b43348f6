package kv.store.index;

import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.util.function.Supplier;

/// The key index as bytes: its leaves in order, each with its bytes as they are in memory.
/// Stateless.
public final class IndexFormat {

    /// Must be raised with every change of the saved bytes: of this class, of [LeafLayout],
    /// [Versions] or [OldVersions], or of what precedes them in the file.
    public static final int VERSION = 5;

    private static final int LEAF = 0;
    private static final int LEAF_WITH_OLD_VERSIONS = -1;
    private static final int END = -2;

    private IndexFormat() {
    }

    /// Writes the versions up to a revision, while the index changes. Any thread.
    ///
    /// It takes the newest tree again for each leaf, and so keeps no replaced pages in memory. What
    /// a compaction removes meanwhile may be missing.
    ///
    /// @param trees returns a tree that was published at `revision` or later
    public static void write(Supplier<IndexRoot> trees, long revision, DataOutput out)
            throws IOException {
        for (byte[] from = new byte[0]; from != null;) {
            Copy copy = copy(trees.get(), from, revision);
            if (copy.leaf.size() > 0) {
                writeLeaf(copy.leaf, out);
            }
            from = copy.next;
        }
        out.writeInt(END);
    }

    /// @param next the lower bound of the next leaf; null after the last one
    private record Copy(Leaf leaf, byte[] next) {
    }

    private static Copy copy(IndexRoot tree, byte[] from, long revision) {
        Path path = new Path();
        path.descend(tree.root(), from);
        return new Copy(LeafAtRevision.of(path.leaf, from, revision), path.end());
    }

    private static void writeLeaf(Leaf leaf, DataOutput out) throws IOException {
        boolean old = leaf.oldBytes() > 0;
        out.writeInt(old ? LEAF_WITH_OLD_VERSIONS : LEAF);
        leaf.save(out);
        for (int slot = 0; old && slot < leaf.size(); slot++) {
            leaf.old(slot).save(out);
        }
        out.writeInt(leaf.live());
    }

    /// Reads an index. The bytes must be exactly those that [#write] has written.
    ///
    /// @param compacted revision of the newest finished compaction; -1 if there was none
    /// @throws IOException also if other bytes cannot be read as an index
    public static KeyIndex read(DataInputStream in, long compacted) throws IOException {
        try {
            return read(in, compacted, new Pages());
        } catch (RuntimeException invalid) {
            throw new IOException("it has an invalid leaf: " + invalid, invalid);
        }
    }

    static KeyIndex read(DataInputStream in, long compacted, Pages pages) throws IOException {
        IndexBuilder builder = new IndexBuilder(pages);
        LeafPacker packer = new LeafPacker();
        for (int kind = in.readInt(); kind != END; kind = in.readInt()) {
            Leaf leaf = leaf(in, kind == LEAF_WITH_OLD_VERSIONS);
            int live = in.readInt();
            if (compacted < 0 || !leaf.wasteful(compacted)) {
                builder.addLeaf(leaf, live);
                continue;
            }
            Branch packed = packer.compact(compacted, leaf);
            for (int child = 0; child < packed.size(); child++) {
                builder.addLeaf((Leaf) packed.children[child], packed.live[child]);
            }
        }
        KeyIndex index = builder.finish();
        index.setFloor(compacted);
        return index;
    }

    private static Leaf leaf(DataInputStream in, boolean old) throws IOException {
        Leaf leaf = Leaf.load(in);
        for (int slot = 0; old && slot < leaf.size(); slot++) {
            leaf.setOld(slot, OldVersions.load(in));
        }
        return leaf;
    }
}
