package kv.store.watch.ranges;

import static kv.store.column.Slots.NONE;

import java.util.function.IntConsumer;
import kv.api.spi.storage.Slice;
import kv.store.column.IntColumn;

/// An AVL tree of different ranges, ordered by their starts. Each node knows the farthest end below
/// it, so a search skips the subtrees that end before its key. A node is the slot of its range.
/// Confined to one thread.
final class IntervalTree {

    private final WatchedKeys keys;
    private final IntColumn watchers;
    private final IntColumn left = new IntColumn(NONE);
    private final IntColumn right = new IntColumn(NONE);
    private final IntColumn heights = new IntColumn(0);
    /// For each node, the range with the farthest end in its subtree.
    private final IntColumn farthest = new IntColumn(NONE);
    private int root = NONE;

    /// @param watchers for each range, a watcher that has its keys
    IntervalTree(WatchedKeys keys, IntColumn watchers) {
        this.keys = keys;
        this.watchers = watchers;
    }

    void add(int range) {
        left.set(range, NONE);
        right.set(range, NONE);
        root = with(root, range);
    }

    void remove(int range) {
        root = without(root, range);
    }

    /// Passes every range that contains a key to `action`.
    void find(Slice key, IntConsumer action) {
        find(root, key, action);
    }

    private void find(int node, Slice key, IntConsumer action) {
        if (node == NONE || !keys.reaches(watchers.get(farthest.get(node)), key)) {
            return;
        }
        find(left.get(node), key, action);
        int watcher = watchers.get(node);
        if (keys.compareStart(watcher, key) <= 0) {
            if (keys.reaches(watcher, key)) {
                action.accept(node);
            }
            find(right.get(node), key, action);
        }
    }

    /// Adds a range to a subtree, and returns the subtree's root.
    private int with(int node, int range) {
        if (node == NONE) {
            return measured(range);
        }
        IntColumn side = sideOf(range, node);
        side.set(node, with(side.get(node), range));
        return balanced(node);
    }

    /// Removes a range from a subtree, and returns the subtree's root.
    private int without(int node, int range) {
        if (node != range) {
            IntColumn side = sideOf(range, node);
            side.set(node, without(side.get(node), range));
            return balanced(node);
        }
        int successor = right.get(node);
        if (successor == NONE) {
            return left.get(node);
        }
        while (left.get(successor) != NONE) {
            successor = left.get(successor);
        }
        right.set(successor, without(right.get(node), successor));
        left.set(successor, left.get(node));
        return balanced(successor);
    }

    /// The side of a node to which another range belongs.
    private IntColumn sideOf(int range, int node) {
        int one = watchers.get(range);
        int other = watchers.get(node);
        int order = keys.compareStart(one, keys.start(other));
        return (order != 0 ? order : keys.compareEnds(one, other)) < 0 ? left : right;
    }

    private int balanced(int node) {
        int lean = height(left.get(node)) - height(right.get(node));
        if (Math.abs(lean) <= 1) {
            return measured(node);
        }
        IntColumn high = lean > 0 ? left : right;
        IntColumn low = lean > 0 ? right : left;
        int child = high.get(node);
        if (height(high.get(child)) < height(low.get(child))) {
            high.set(node, rotated(child, low, high));
        }
        return rotated(node, high, low);
    }

    /// Lifts the child on one side above its parent, and returns it.
    private int rotated(int parent, IntColumn side, IntColumn otherSide) {
        int child = side.get(parent);
        side.set(parent, otherSide.get(child));
        otherSide.set(child, measured(parent));
        return measured(child);
    }

    /// Computes the height and the farthest end of a node from its children, and returns the node.
    private int measured(int node) {
        heights.set(node, 1 + Math.max(height(left.get(node)), height(right.get(node))));
        farthest.set(node, farther(farther(node, left.get(node)), right.get(node)));
        return node;
    }

    /// Returns the range with the farthest end among one range and those of a subtree.
    private int farther(int range, int subtree) {
        if (subtree == NONE) {
            return range;
        }
        int other = farthest.get(subtree);
        return keys.compareEnds(watchers.get(other), watchers.get(range)) > 0 ? other : range;
    }

    private int height(int node) {
        return node == NONE ? 0 : heights.get(node);
    }
}
