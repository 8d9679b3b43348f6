package kv.store.bolt;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import kv.api.spi.storage.StorageReads.RowVisitor;

/// A bucket with its rows in key order and its nested buckets. Like [BoltFile], for one thread at a
/// time.
public final class BoltBucket {

    private static final int MAX_DEPTH = 64;
    private static final byte[] FIRST = {};

    private final BoltFile file;
    private final long root;
    private final Page inline;

    private record Nested(byte[] name, BoltBucket bucket) {
    }

    private BoltBucket(BoltFile file, long root, Page inline) {
        this.file = file;
        this.root = root;
        this.inline = inline;
    }

    static BoltBucket ofRoot(BoltFile file, long root) {
        return new BoltBucket(file, root, null);
    }

    /// Decodes a nested bucket, which is the value of an element in a leaf.
    static BoltBucket of(BoltFile file, Page leaf, int i, byte[] key) {
        byte[] value = leaf.value(i);
        if (value.length < PageLayout.BUCKET_HEADER) {
            throw leaf.damage(i, key, "a bucket of " + value.length + " bytes");
        }
        long root = LittleEndian.from(value, 0).getLong(0);
        if (root != 0) {
            return new BoltBucket(file, root, null);
        }
        if (value.length < PageLayout.BUCKET_HEADER + PageLayout.HEADER) {
            throw leaf.damage(i, key, "an inline bucket of " + value.length + " bytes");
        }
        Page inline = file.inline(value, leaf.valueOffset(i));
        if (!inline.leaf()) {
            throw leaf.damage(i, key, "an inline bucket that is not a leaf");
        }
        return new BoltBucket(file, 0, inline);
    }

    /// Visits the rows in ascending order, without nested buckets.
    ///
    /// @param visitor may throw [UncheckedIOException] or [IllegalArgumentException] for an invalid
    ///        row
    /// @throws BoltDamage if the file is damaged or the visitor rejects a row
    public void forEach(RowVisitor visitor) {
        forEachFrom(FIRST, visitor);
    }

    /// Like [#forEach], without the rows before a key.
    void forEachFrom(byte[] from, RowVisitor visitor) {
        walk(new BitSet(), from, (leaf, i, key) -> leaf.bucket(i) || visit(visitor, leaf, i, key));
    }

    private static boolean visit(RowVisitor visitor, Page leaf, int i, byte[] key) {
        try {
            return visitor.row(key, leaf.value(i));
        } catch (UncheckedIOException | IllegalArgumentException unreadable) {
            throw leaf.damage(i, key, unreadable.getMessage());
        }
    }

    /// Finds the value of a key.
    public Optional<byte[]> get(byte[] key) {
        List<byte[]> found = new ArrayList<>();
        walk(new BitSet(), key, (leaf, i, at) -> {
            if (Arrays.equals(at, key) && !leaf.bucket(i)) {
                found.add(leaf.value(i));
            }
            return false;
        });
        return found.stream().findFirst();
    }

    /// Names of the nested buckets, ascending.
    public List<byte[]> names() {
        List<byte[]> names = new ArrayList<>();
        walk(new BitSet(), FIRST, (leaf, i, key) -> {
            if (leaf.bucket(i)) {
                names.add(key);
            }
            return true;
        });
        return names;
    }

    /// Finds a nested bucket by its name.
    public Optional<BoltBucket> bucket(byte[] name) {
        List<BoltBucket> found = new ArrayList<>();
        walk(new BitSet(), name, (leaf, i, key) -> {
            if (Arrays.equals(key, name) && leaf.bucket(i)) {
                found.add(of(file, leaf, i, key));
            }
            return false;
        });
        return found.stream().findFirst();
    }

    /// Checks all rows and nested buckets, and records their pages in `seen`.
    void checkAsRoot(BitSet seen, BoltFile.Buckets buckets) {
        for (Nested nested : checkRows(seen, 0, null)) {
            nested.bucket().check(seen, 1, buckets.begin(nested.name()));
        }
    }

    private void check(BitSet seen, int depth, BiConsumer<byte[], byte[]> rows) {
        for (Nested nested : checkRows(seen, depth, rows)) {
            nested.bucket().check(seen, depth + 1, null);
        }
    }

    /// @param depth nesting depth of this bucket
    /// @param rows receives the keys and values; null if they are not needed
    private List<Nested> checkRows(BitSet seen, int depth, BiConsumer<byte[], byte[]> rows) {
        List<Nested> within = new ArrayList<>();
        walk(seen, FIRST, (leaf, i, key) -> {
            if (leaf.bucket(i)) {
                if (inline != null || depth > MAX_DEPTH) {
                    throw leaf.damage(i, key, "a bucket where none is allowed");
                }
                within.add(new Nested(key, of(file, leaf, i, key)));
            } else if (rows == null) {
                leaf.checkValue(i);
            } else {
                rows.accept(key, leaf.value(i));
            }
            return true;
        });
        return within;
    }

    private void walk(BitSet seen, byte[] from, TreeWalk.Visitor visitor) {
        TreeWalk walk = new TreeWalk(file, seen, from, visitor);
        if (inline == null) {
            walk.walk(root);
        } else {
            walk.elements(inline, new TreeWalk.Bounds(null, null));
        }
    }
}
