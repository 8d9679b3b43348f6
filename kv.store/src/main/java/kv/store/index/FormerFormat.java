package kv.store.index;

import java.io.DataInput;
import java.io.IOException;

/// Reads the key index as earlier releases have saved it: its nodes depth first, each leaf with its
/// bytes as they are in memory. So a change of [LeafLayout], [Versions] or [OldVersions] ends this
/// class. Stateless.
public final class FormerFormat {

    private static final int VERSION = 3;
    /// The same format without [#LEAF_WITH_OLD_VERSIONS].
    private static final int OLDEST_VERSION = 2;
    private static final int LEAF = 0;
    private static final int LEAF_WITH_OLD_VERSIONS = -1;

    private FormerFormat() {
    }

    /// Whether [#read] understands a version of the format.
    public static boolean understands(long version) {
        return version >= OLDEST_VERSION && version <= VERSION;
    }

    /// Reads an index. The bytes must be undamaged.
    public static KeyIndex read(DataInput in) throws IOException {
        Pages pages = new Pages();
        int live = in.readInt();
        return new KeyIndex(node(in, pages), live, pages);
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
