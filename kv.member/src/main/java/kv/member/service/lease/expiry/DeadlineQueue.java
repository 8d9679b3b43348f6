package kv.member.service.lease.expiry;

import java.util.Arrays;
import kv.store.column.LongColumn;

/// A priority queue with a deadline for each slot of the lease table. Confined to kvd-lease.
///
/// It is a tree in columns. Level 0 contains the deadlines. A node of a higher level contains a
/// time that is not later than any of its sixteen children. So postponing a deadline, as each
/// renewal does, changes one number. [#take] corrects the nodes that it finds to be too early.
final class DeadlineQueue {

    static final long NEVER = Long.MAX_VALUE;
    /// Stands for no slot.
    static final int NONE = -1;

    private static final int CHILD_BITS = 4;
    private static final int CHILDREN = 1 << CHILD_BITS;
    private static final int ROOT = Integer.SIZE / CHILD_BITS;

    private final LongColumn[] levels = new LongColumn[ROOT + 1];

    DeadlineQueue() {
        Arrays.setAll(levels, level -> new LongColumn(NEVER));
    }

    /// Adds a deadline or changes its time. [#NEVER] removes it.
    void set(int slot, long atNs) {
        levels[0].set(slot, atNs);
        int node = slot >>> CHILD_BITS;
        for (int level = 1; level <= ROOT && atNs < levels[level].get(node); level++) {
            levels[level].set(node, atNs);
            node >>>= CHILD_BITS;
        }
    }

    /// Removes a deadline, and releases its memory.
    void release(int slot) {
        levels[0].release(slot);
    }

    /// Removes the earliest deadline if it has passed.
    ///
    /// @return its slot, or [#NONE]
    int take(long nowNs) {
        int level = ROOT;
        int node = 0;
        while (firstNs() <= nowNs) {
            if (level == 0) {
                levels[0].set(node, NEVER);
                return node;
            }
            int child = earliestChild(level, node);
            long childNs = levels[level - 1].get(child);
            if (childNs == levels[level].get(node)) {
                level--;
                node = child;
            } else {
                // The node was too early, so its parent may have to choose another child.
                levels[level].set(node, childNs);
                level = Math.min(level + 1, ROOT);
                node >>>= CHILD_BITS;
            }
        }
        return NONE;
    }

    /// A time that is not later than any deadline in the queue.
    long firstNs() {
        return levels[ROOT].get(0);
    }

    /// The number of pages that the deadlines take.
    long pageCount() {
        return levels[0].pageCount();
    }

    /// Removes all deadlines.
    void clear() {
        Arrays.stream(levels).forEach(LongColumn::clear);
    }

    private int earliestChild(int level, int node) {
        int earliest = node << CHILD_BITS;
        long earliestNs = NEVER;
        for (int child = earliest, end = child + CHILDREN; child < end; child++) {
            long childNs = levels[level - 1].get(child);
            if (childNs < earliestNs) {
                earliest = child;
                earliestNs = childNs;
            }
        }
        return earliest;
    }
}
