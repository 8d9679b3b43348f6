package kv.plugin.storage.mapdb;

import java.util.List;
import org.mapdb.Serializer;
import org.mapdb.Store;

/// Merges the nodes of a tree that deletions have left nearly empty. MapDB never does, and
/// revisions are never used again, so their empty nodes would in the end fill the quota.
///
/// A node absorbs its right sibling. So no link to the node changes, and neither do the first nodes
/// of the levels, which MapDB keeps in memory. Used only by the engine's thread.
///
/// @param rootPointer the record that contains the number of the root's record
record NodeMerger(Store store, long rootPointer) {

    /// Maximum size of a merged node, well below the size at which MapDB splits a node again.
    private static final int MAX_MERGED_RECORDS = 20;

    /// Merges nodes along the paths to deleted keys. Ascending keys need one descent for each leaf.
    void mergeAround(List<byte[]> deleted) {
        TreeNode leaf = null;
        for (byte[] key : deleted) {
            if (leaf == null || !leaf.covers(key)) {
                leaf = mergeBelow(store.get(rootPointer, Serializer.RECID), key);
            }
        }
    }

    /// @return the leaf of the key, as it was before the merges
    private TreeNode mergeBelow(long record, byte[] key) {
        TreeNode node = read(record);
        if (!node.isBranch()) {
            return node;
        }
        int child = node.childFor(key);
        TreeNode leaf = mergeBelow(node.recordIds().get(child), key);
        TreeNode merged = mergeWithNext(mergeWithNext(node, child), child - 1);
        if (merged != node) {
            store.update(record, merged, TreeNode.FORMAT);
        }
        return leaf;
    }

    /// Merges a child with the next one if they are small enough.
    ///
    /// @return the changed parent, which the caller must store, or else the same object
    private TreeNode mergeWithNext(TreeNode parent, int child) {
        if (child < 0 || child + 1 >= parent.recordIds().size()) {
            return parent;
        }
        TreeNode left = read(parent.recordIds().get(child));
        TreeNode joined = left.joinedWith(read(left.nextRecordId()));
        // MapDB would take the only node of a level for the root.
        if (joined.recordIds().size() > MAX_MERGED_RECORDS || joined.isRoot()) {
            return parent;
        }
        if (joined.isBranch()) {
            // The two children that are now adjacent had different parents, and may merge too.
            joined = mergeWithNext(joined, left.recordIds().size() - 1);
        }
        store.update(parent.recordIds().get(child), joined, TreeNode.FORMAT);
        store.delete(left.nextRecordId(), TreeNode.FORMAT);
        return parent.withoutChildAfter(child);
    }

    private TreeNode read(long record) {
        return store.get(record, TreeNode.FORMAT);
    }
}
