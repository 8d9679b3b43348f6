package kv.store.bolt;

import java.util.ArrayList;
import java.util.List;

/// Builds a tree from rows in key order. Each page is passed to the target as soon as it is full,
/// so only one page for each level is in memory. Page boundaries depend only on lengths: the same
/// lengths produce the same tree.
///
/// Every branch has at least two children, because bbolt requires it for deletions.
final class TreeBuilder {

    private static final int INLINE_SHARE = 4;
    private static final int PADDING_SHARE = 16;
    private static final int FEWEST_CHILDREN = 2;

    private final PageTarget target;
    private final List<Element> leaf = new ArrayList<>();
    private long leafBytes = PageLayout.HEADER;
    private final List<Level> levels = new ArrayList<>();

    TreeBuilder(PageTarget target) {
        this.target = target;
    }

    /// Adds a row, whose key must be above all previous ones.
    void add(Element element) {
        if (isLeafFullBefore(element)) {
            endLeaf();
        }
        leaf.add(element);
        leafBytes += element.sizeBytes();
    }

    /// A leaf takes further pages while much of its last one would be padding. Rows of 6 KB would
    /// otherwise take 8 KB each, which the server and the client both have to hash.
    private boolean isLeafFullBefore(Element element) {
        long paddingBytes = Math.floorMod(-leafBytes, target.pageSize());
        return element.sizeBytes() > paddingBytes && paddingBytes <= leafBytes / PADDING_SHARE;
    }

    /// Finishes a bucket.
    ///
    /// @return the element of the bucket for the parent tree
    Element finishBucket(byte[] name) {
        if (levels.isEmpty() && leafBytes <= target.pageSize() / INLINE_SHARE) {
            int size = (int) leafBytes;
            return new Element(PageLayout.BUCKET, name, target.inline(leaf, size),
                    PageLayout.BUCKET_HEADER + size);
        }
        byte[] value = new byte[PageLayout.BUCKET_HEADER];
        LittleEndian.put(value, finish());
        return new Element(PageLayout.BUCKET, name, value, value.length);
    }

    /// Finishes a non-empty tree.
    ///
    /// @return its root page
    long finish() {
        endLeaf();
        for (int i = 0;; i++) {
            Level level = levels.get(i);
            if (level.children.size() == 1) {
                return level.children.getFirst().page();
            }
            level.end();
        }
    }

    private void endLeaf() {
        long page = target.leaf(leaf, leafBytes);
        level(0).add(new Child(leaf.getFirst().key(), page));
        leaf.clear();
        leafBytes = PageLayout.HEADER;
    }

    private Level level(int height) {
        if (height == levels.size()) {
            levels.add(new Level(height));
        }
        return levels.get(height);
    }

    /// Pages of one tree level that are not in a branch yet. A branch is written only when two more
    /// pages than it can hold are present, so at least two remain for the last branch.
    private final class Level {

        private final int height;
        private final List<Child> children = new ArrayList<>();

        Level(int height) {
            this.height = height;
        }

        void add(Child child) {
            children.add(child);
            int fitting = fitting();
            if (children.size() >= fitting + FEWEST_CHILDREN) {
                give(fitting);
            }
        }

        void end() {
            int fitting = fitting();
            if (fitting < children.size() && children.size() >= 2 * FEWEST_CHILDREN) {
                give(children.size() - FEWEST_CHILDREN);
            }
            give(children.size());
        }

        /// The number of children that fit into a branch page, at least two.
        private int fitting() {
            long size = PageLayout.HEADER;
            for (int i = 0; i < children.size(); i++) {
                size += children.get(i).sizeBytes();
                if (size > target.pageSize()) {
                    return Math.max(i, FEWEST_CHILDREN);
                }
            }
            return children.size();
        }

        private void give(int count) {
            List<Child> given = children.subList(0, count);
            long size = PageLayout.HEADER;
            for (Child child : given) {
                size += child.sizeBytes();
            }
            Child branch = new Child(given.getFirst().key(), target.branch(given, size));
            given.clear();
            level(height + 1).add(branch);
        }
    }
}
