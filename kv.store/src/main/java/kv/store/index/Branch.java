package kv.store.index;

import java.util.Arrays;

/// An inner node: children, and for each the number of its keys that exist at the newest revision.
///
/// The writer may change a branch only while its edit token is the current one of the index, that
/// is until the next publication. After that it is immutable and shared with readers.
final class Branch implements Node {

    /// Maximum number of children.
    static final int MAX_CHILDREN = 64;

    final long edit;
    final Node[] children;
    final int[] live;
    final Bounds bounds;
    /// The heap that the bounds of this branch and of all below it take.
    final long boundsBytes;

    Branch(long edit, Node[] children, int[] live, Bounds bounds) {
        this(edit, children, live, bounds, bounds.heapBytes() + boundsBytes(children));
    }

    private Branch(long edit, Node[] children, int[] live, Bounds bounds, long boundsBytes) {
        this.boundsBytes = boundsBytes;
        this.edit = edit;
        this.children = children;
        this.live = live;
        this.bounds = bounds;
    }

    /// The heap that the bounds in some nodes and below them take.
    static long boundsBytes(Node... nodes) {
        long sum = 0;
        for (int i = 0; i < nodes.length && nodes[i] instanceof Branch branch; i++) {
            sum += branch.boundsBytes;
        }
        return sum;
    }

    /// Creates a branch over leaves. The writer must copy it before the first change.
    static Branch of(Bounds bounds, Leaf... leaves) {
        int[] live = new int[leaves.length];
        for (int i = 0; i < live.length; i++) {
            live[i] = leaves[i].live();
        }
        return new Branch(0, leaves, live, bounds);
    }

    /// Returns a copy that the writer may change.
    Branch copy(long newEdit) {
        return new Branch(newEdit, children.clone(), live.clone(), bounds, boundsBytes);
    }

    int size() {
        return children.length;
    }

    int totalLive() {
        return liveBefore(size());
    }

    /// Number of existing keys in the children before `child`.
    int liveBefore(int child) {
        int sum = 0;
        for (int i = 0; i < child; i++) {
            sum += live[i];
        }
        return sum;
    }

    /// Returns a copy in which the children of `others` replace some children. If `others` has
    /// none, the range of a neighbour grows.
    ///
    /// @param from first child that is replaced
    /// @param to the child after the last one that is replaced
    Branch with(int from, int to, Branch others) {
        int next = from + others.size();
        int size = next + size() - to;
        if (size == 0) {
            return others;
        }
        Node[] nodes = Arrays.copyOf(children, size);
        int[] lives = Arrays.copyOf(live, size);
        System.arraycopy(others.children, 0, nodes, from, others.size());
        System.arraycopy(others.live, 0, lives, from, others.size());
        System.arraycopy(children, to, nodes, next, size() - to);
        System.arraycopy(live, to, lives, next, size() - to);
        int bound = others.size() > 0 ? from + 1 : Math.max(1, from);
        int removed = to - from - (others.size() > 0 ? 1 : 0);
        return new Branch(edit, nodes, lives, bounds.with(bound, bound + removed, others.bounds));
    }

    /// Returns a branch with some of the children.
    Branch part(int from, int to) {
        return new Branch(edit, Arrays.copyOfRange(children, from, to),
                Arrays.copyOfRange(live, from, to), bounds.part(from, to));
    }

    /// Returns a new parent: its child is this branch, or, if this branch has too many children,
    /// its two halves.
    Branch parent() {
        if (size() == 0) {
            return this;
        }
        if (size() <= MAX_CHILDREN) {
            return new Branch(edit, new Node[] {this}, new int[] {totalLive()}, new Bounds());
        }
        int middle = size() / 2;
        Branch left = part(0, middle);
        Branch right = part(middle, size());
        return new Branch(edit, new Node[] {left, right},
                new int[] {left.totalLive(), right.totalLive()}, new Bounds(bounds.low(middle)));
    }
}
