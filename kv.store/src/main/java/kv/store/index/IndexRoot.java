package kv.store.index;

/// A published version of the tree. Immutable, except that its leaves gain keys and versions, which
/// a reader ignores by reading at a published revision. Any thread.
public final class IndexRoot {

    private volatile Node root;
    private final int live;

    IndexRoot(Node root, int live) {
        this.root = root;
        this.live = live;
    }

    Node root() {
        return root;
    }

    /// Continues with nodes that give the same results, see [IndexPublisher].
    void renew(Node equivalent) {
        root = equivalent;
    }

    /// Finds a key. Returns its version at a revision, or null if the key does not exist at that
    /// revision.
    public Hit find(byte[] key, long revision) {
        Hit newest = newest(key, revision);
        return newest == null || newest.tombstone() ? null : newest;
    }

    /// Finds the newest version of a key at or before a revision, which may be a tombstone. Returns
    /// null if there is none.
    public Hit newest(byte[] key, long revision) {
        Node node = root;
        while (node instanceof Branch branch) {
            node = branch.children[branch.bounds.childOf(key)];
        }
        Leaf leaf = (Leaf) node;
        int slot = leaf.find(key);
        return slot < 0 ? null : leaf.versionAt(slot, revision, key);
    }

    /// Counts the keys in `from <= key < to` that exist at `revision`, which must be the revision
    /// at which this tree was published. Descends the tree once for each bound.
    ///
    /// @param to the end of the range; null for no upper bound
    public int count(byte[] from, byte[] to, long revision) {
        int upper = to == null ? live : below(to, revision);
        return Math.max(0, upper - below(from, revision));
    }

    private int below(byte[] bound, long revision) {
        int count = 0;
        int liveInNode = live;
        Node node = root;
        while (node instanceof Branch branch) {
            int child = branch.bounds.childOf(bound);
            count += branch.liveBefore(child);
            liveInNode = branch.live[child];
            node = branch.children[child];
        }
        return count + ((Leaf) node).liveBelow(bound, revision, liveInNode);
    }

    /// Iterates over the keys in `from <= key < to`.
    ///
    /// @param to the end of the range; null for no upper bound
    public IndexCursor cursor(byte[] from, byte[] to) {
        return new IndexCursor(root, from, to);
    }

    /// Number of keys that exist at the revision of this tree.
    public int liveKeys() {
        return live;
    }
}
