package kv.store.index;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/// The key index as bytes: its nodes depth first, each leaf with its bytes as they are in memory.
/// Stateless.
public final class IndexFormat {

    /// Must be raised with every change of this class, of [LeafLayout], [Versions] or
    /// [OldVersions].
    public static final int VERSION = 3;

    /// The same format without [#LEAF_WITH_OLD_VERSIONS].
    private static final int OLDEST_VERSION = 2;
    private static final int LEAF = 0;
    private static final int LEAF_WITH_OLD_VERSIONS = -1;

    private IndexFormat() {
    }

    /// Whether [#read] understands a version of the format.
    public static boolean understands(long version) {
        return version >= OLDEST_VERSION && version <= VERSION;
    }

    /// Writes an index that does not change meanwhile.
    public static void write(KeyIndex index, DataOutput out) throws IOException {
        out.writeInt(index.current().liveKeys());
        write(index.root(), out);
    }

    /// Reads an index. The bytes must be exactly those that [#write] has written.
    public static KeyIndex read(DataInput in) throws IOException {
        return read(in, new Pages());
    }

    static KeyIndex read(DataInput in, Pages pages) throws IOException {
        int live = in.readInt();
        return new KeyIndex(node(in, pages), live, pages);
    }

    /// Writes the number of children or the kind of leaf, and then the node.
    private static void write(Node node, DataOutput out) throws IOException {
        if (!(node instanceof Branch branch)) {
            writeLeaf((Leaf) node, out);
            return;
        }
        out.writeInt(branch.size());
        for (int child = 1; child < branch.size(); child++) {
            out.writeInt(branch.bounds.low(child).length);
            out.write(branch.bounds.low(child));
        }
        for (int child = 0; child < branch.size(); child++) {
            out.writeInt(branch.live[child]);
            write(branch.children[child], out);
        }
    }

    private static void writeLeaf(Leaf leaf, DataOutput out) throws IOException {
        boolean old = leaf.oldBytes() > 0;
        out.writeInt(old ? LEAF_WITH_OLD_VERSIONS : LEAF);
        leaf.save(out);
        for (int slot = 0; old && slot < leaf.size(); slot++) {
            leaf.old(slot).save(out);
        }
    }

    private static Leaf leaf(DataInput in, boolean old) throws IOException {
        Leaf leaf = Leaf.load(in);
        for (int slot = 0; old && slot < leaf.size(); slot++) {
            leaf.setOld(slot, OldVersions.load(in));
        }
        return leaf;
    }

    private static Node node(DataInput in, Pages pages) throws IOException {
        int size = in.readInt();
        if (size <= LEAF) {
            return pages.loaded(leaf(in, size == LEAF_WITH_OLD_VERSIONS));
        }
        // One by one, because each bound may be a copy of a very long prefix.
        Bounds bounds = new Bounds();
        for (int child = 1; child < size; child++) {
            byte[] low = new byte[in.readInt()];
            in.readFully(low);
            bounds = bounds.with(child, child, new Bounds(low));
        }
        Node[] children = new Node[size];
        int[] live = new int[size];
        for (int child = 0; child < size; child++) {
            live[child] = in.readInt();
            children[child] = node(in, pages);
        }
        return new Branch(0, children, live, bounds);
    }
}
