package kv.store.index;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/// The key index as bytes: its nodes depth first, each leaf with its bytes as they are in memory.
/// Stateless.
public final class IndexFormat {

    /// Must be raised with every change of this class, of [LeafLayout] or of [Versions].
    public static final int VERSION = 2;

    private IndexFormat() {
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

    /// Writes the number of children, 0 for a leaf, and then the node.
    private static void write(Node node, DataOutput out) throws IOException {
        if (!(node instanceof Branch branch)) {
            out.writeInt(0);
            ((Leaf) node).save(out);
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

    private static Node node(DataInput in, Pages pages) throws IOException {
        int size = in.readInt();
        if (size == 0) {
            return pages.loaded(Leaf.load(in));
        }
        byte[][] lows = new byte[size - 1][];
        for (int i = 0; i < lows.length; i++) {
            lows[i] = new byte[in.readInt()];
            in.readFully(lows[i]);
        }
        Node[] children = new Node[size];
        int[] live = new int[size];
        for (int child = 0; child < size; child++) {
            live[child] = in.readInt();
            children[child] = node(in, pages);
        }
        return new Branch(0, children, live, new Bounds(lows));
    }
}
