package kv.store.bolt;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/// Traverses a tree in key order. Terminates for any file content, because no page is visited twice
/// and the depth is limited.
///
/// Checks the same rules as bbolt: keys are strictly ascending across all pages and are within the
/// bounds given by the parent branch.
final class TreeWalk {

    private static final int MAX_DEPTH = 64;

    private final BoltFile file;
    private final BitSet seen;
    private final byte[] from;
    private final Visitor visitor;
    private byte[] last;
    /// The memory of the previous leaf, for the next page.
    private ByteBuffer spare = ByteBuffer.allocate(0);

    /// Receives the elements of leaves.
    interface Visitor {

        /// Called for each element. The leaf is only valid during the call.
        ///
        /// @return false to end the traversal
        boolean element(Page leaf, int i, byte[] key);
    }

    /// @param seen pages already visited, which must not occur again; updated by the traversal
    /// @param from the elements before this key are skipped, and so are their pages
    TreeWalk(BoltFile file, BitSet seen, byte[] from, Visitor visitor) {
        this.file = file;
        this.seen = seen;
        this.from = from;
        this.visitor = visitor;
    }

    void walk(long root) {
        walk(root, new Bounds(null, null), 0);
    }

    /// Visits the elements of a leaf.
    boolean elements(Page leaf, Bounds bounds) {
        for (int i = 0; i < leaf.count(); i++) {
            byte[] key = leaf.key(i);
            if (last != null && Arrays.compareUnsigned(last, key) >= 0) {
                throw leaf.damage(i, key, "a key that is not greater than the previous one");
            }
            bounds.check(leaf, i, key);
            last = key;
            if (Arrays.compareUnsigned(key, from) >= 0 && !visitor.element(leaf, i, key)) {
                return false;
            }
        }
        return true;
    }

    private boolean walk(long id, Bounds bounds, int depth) {
        if (depth > MAX_DEPTH) {
            throw file.damage(id, "a tree deeper than " + MAX_DEPTH + " pages");
        }
        Page page = file.page(id, seen, spare);
        if (!page.leaf()) {
            spare = ByteBuffer.allocate(0);
            return branches(page, bounds, depth);
        }
        boolean more = elements(page, bounds);
        spare = page.release();
        return more;
    }

    private boolean branches(Page page, Bounds bounds, int depth) {
        byte[] key = page.key(0);
        for (int i = 0; i < page.count(); i++) {
            byte[] next = i + 1 < page.count() ? page.key(i + 1) : bounds.end;
            bounds.check(page, i, key);
            if (next != null && Arrays.compareUnsigned(key, next) >= 0) {
                throw page.damage(i, key, "a key that is not less than the next one");
            }
            boolean skipped = next != null && Arrays.compareUnsigned(next, from) <= 0;
            if (!skipped && !walk(page.child(i), new Bounds(key, next), depth + 1)) {
                return false;
            }
            key = next;
        }
        return true;
    }

    /// The allowed range of keys: `from <= key < end`; null means no bound.
    record Bounds(byte[] from, byte[] end) {

        private void check(Page page, int i, byte[] key) {
            if (from != null && Arrays.compareUnsigned(key, from) < 0
                    || end != null && Arrays.compareUnsigned(key, end) >= 0) {
                throw page.damage(i, key, "a key outside the range of its parent branch");
            }
        }
    }
}
