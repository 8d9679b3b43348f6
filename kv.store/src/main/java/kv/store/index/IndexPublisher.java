package kv.store.index;

import java.util.Optional;

/// Holds the tree of the key index that was last published to readers. Confined to the writer,
/// except for [#newest].
///
/// A tree keeps its leaves and their pages in memory after the writer has replaced them. One large
/// deletion or compaction replaces all of them before the next publication. So the published tree
/// is *renewed* from time to time: it gets the writer's leaves, in which its readers ignore the
/// newer versions as always, below branches with its own counts.
final class IndexPublisher {

    private volatile IndexRoot newest;
    /// Identifies the writer's current edit. Branches with another token may be visible to readers.
    private long editToken = 1;
    /// A revision at which exactly the keys of the published tree exist.
    private long revision = Long.MAX_VALUE;

    long editToken() {
        return editToken;
    }

    Optional<IndexRoot> newest() {
        return Optional.ofNullable(newest);
    }

    /// Publishes a tree to readers, and begins the next edit.
    ///
    /// @param tree the tree that is renewed from now on; null for none
    void publish(IndexRoot tree) {
        newest = tree;
        editToken++;
        revision = Long.MAX_VALUE;
    }

    /// Called before a change at revision `main` creates or deletes a key of a leaf.
    ///
    /// @param live number of existing keys in the leaf
    void beforeKeyCountChange(Leaf leaf, int live, long main) {
        revision = Math.min(revision, main - 1);
        if (leaf.edit != editToken) {
            leaf.edit = editToken;
            leaf.publishedLive = live;
        }
    }

    /// Called for a new leaf that was packed from other leaves. Its key count in the published tree
    /// is computed when needed.
    void onLeafPacked(Leaf leaf) {
        leaf.edit = editToken;
        leaf.publishedLive = -1;
    }

    /// Switches the published tree to the writer's current leaves, so that replaced leaves can be
    /// freed.
    void renew(Node root) {
        if (newest != null) {
            newest.renew(root instanceof Branch branch ? copyWithPublishedCounts(branch) : root);
        }
    }

    private Branch copyWithPublishedCounts(Branch branch) {
        Branch copy = branch.copy(0);
        for (int child = 0; child < copy.size(); child++) {
            if (copy.children[child] instanceof Branch below) {
                Branch recounted = copyWithPublishedCounts(below);
                copy.children[child] = recounted;
                copy.live[child] = recounted.totalLive();
            } else if (copy.children[child] instanceof Leaf leaf && leaf.edit == editToken) {
                if (leaf.publishedLive < 0) {
                    leaf.publishedLive = leaf.liveAt(revision);
                }
                copy.live[child] = leaf.publishedLive;
            }
        }
        return copy;
    }
}
