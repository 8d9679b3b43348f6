package kv.store.index;

import java.util.function.Consumer;
import java.util.function.Predicate;

/// Iterates over keys in ascending order, including keys that do not exist at the reader's
/// revision. One thread.
public final class IndexCursor {

    private final Path path = new Path();
    private final byte[] to;
    private int[] order;
    private int place;
    private int end;

    IndexCursor(Node root, byte[] from, byte[] to) {
        this.to = to;
        path.descend(root, from);
        enter();
        place = path.leaf.place(order, order.length, from) - 1;
    }

    /// Goes to the next key.
    ///
    /// @return false if there are no more keys
    public boolean next() {
        place++;
        while (place >= end) {
            if (end < order.length || !path.next()) {
                return false;
            }
            enter();
            place = 0;
        }
        return true;
    }

    /// Whether the current key exists at a revision.
    public boolean existsAt(long revision) {
        return path.leaf.existsAt(order[place], revision);
    }

    /// The version of the current key at a revision; null if the key does not exist at that
    /// revision.
    public Hit at(long revision) {
        return existsAt(revision) ? newest(revision) : null;
    }

    /// The newest version of the current key at or before a revision, which may be a tombstone;
    /// null if there is none.
    public Hit newest(long revision) {
        return path.leaf.versionAt(order[place], revision, null);
    }

    /// Returns a copy of the current key.
    public byte[] key() {
        return path.leaf.key(order[place]);
    }

    /// Reads all versions of the current key, the newest first. They lack the key, and may include
    /// compacted and unpublished ones.
    public void forEachVersion(Consumer<Hit> action) {
        forEachVersionWhile(version -> {
            action.accept(version);
            return true;
        });
    }

    /// Like [#forEachVersion], until `action` returns false.
    public void forEachVersionWhile(Predicate<Hit> action) {
        if (Versions.forEachWhile(path.leaf.bytes, path.leaf.newest(order[place]), action)) {
            path.leaf.old(order[place]).forEachWhile(action);
        }
    }

    private void enter() {
        order = path.leaf.order();
        end = to == null ? order.length : path.leaf.place(order, order.length, to);
    }
}
