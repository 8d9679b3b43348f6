package kv.store.index;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/// Decides where the bytes of the leaves of an index are. Confined to the writer.
///
/// A collection pauses for as long as it copies objects, and G1 never copies an array that fills a
/// region. So nearly all leaves share *pages* of that size. Only the newest ones have arrays of
/// their own, because many of them are soon replaced, and a small index needs no page.
///
/// A page is filled once, since readers may still use the leaves that were replaced. If the gaps
/// grow to a quarter of all pages, the leaves of the emptiest page move to the newest one, a few at
/// a time. The collector frees that page when the last reader has left it. While memory
/// is short, the gaps may only grow to a sixteenth, which takes several times as many moves.
final class Pages {

    /// With the header of the array, this fits into one region of the size in `g1.jvm`.
    private static final int PAGE_BYTES = (4 << 20) - 64;
    private static final int GAPS_SHARE = 4;
    private static final int TIGHT_GAPS_SHARE = 16;
    private static final int REPLACED_SHARE = 32;
    /// A larger leaf always has its own array. Only huge keys make one.
    private static final int MAX_LEAF_BYTES = 128 << 10;
    /// The heap that a leaf takes apart from its bytes: its object, and the references to it.
    private static final int LEAF_OBJECT_BYTES = 96;

    private final int pageBytes;
    /// The leaves that are not in a page yet, oldest first.
    private final SequencedSet<Leaf> young = new LinkedHashSet<>();
    private long youngBytes;
    /// The pages by their arrays. A leaf refers only to the array, so a reader does not keep the
    /// other leaves of the page.
    private final Map<byte[], Page> pages = new LinkedHashMap<>();
    /// The size of all leaves in pages.
    private long liveBytes;
    /// The heap that never moves to a page: large leaves, old versions and the objects of leaves.
    private long outsideBytes;
    /// The size of the leaves that were replaced or moved since [#forgetReplaced].
    private long replacedBytes;
    private int gapsShare = GAPS_SHARE;
    private Page filling;
    private Page emptying;
    /// How many bytes may move out of pages now. Fewer than [#gapsShare] bytes must move to close a
    /// gap of one, so that many for each new one are enough. What is not needed at once
    /// expires, which limits the work of one change. Negative after a move that exceeded it.
    private long movableBytes;

    private static final class Page {

        final byte[] bytes;
        final List<Leaf> leaves = new ArrayList<>();
        int used;
        int liveBytes;

        Page(int size) {
            bytes = new byte[size];
        }
    }

    Pages() {
        this(PAGE_BYTES);
    }

    Pages(int pageBytes) {
        this.pageBytes = pageBytes;
    }

    /// Called for a new leaf of the tree.
    void added(Leaf leaf) {
        outsideBytes += outsideBytes(leaf);
        if (fitsIntoPage(leaf)) {
            young.add(leaf);
            youngBytes += sizeBytes(leaf);
        }
    }

    /// Called for a leaf of a tree that is being built. Returns the leaf that the tree must use.
    Leaf loaded(Leaf leaf) {
        if (fitsIntoPage(leaf) && youngBytes + sizeBytes(leaf) > maxYoungBytes()) {
            outsideBytes += outsideBytes(leaf);
            return copyToPage(leaf);
        }
        added(leaf);
        return leaf;
    }

    /// Called for a leaf that is no longer in the tree.
    void removed(Leaf leaf) {
        outsideBytes -= outsideBytes(leaf);
        movableBytes += (long) gapsShare * release(leaf);
    }

    /// The heap that the leaves take now.
    long heapBytes() {
        return (long) pages.size() * pageBytes + youngBytes + outsideBytes;
    }

    /// The heap that the leaves may take while memory is short, after they have grown.
    long neededBytes(long growthBytes) {
        long all = liveBytes + youngBytes + growthBytes;
        // The newest page counts as a whole, and no page is needed for a few young leaves.
        long newestPage = Math.min(pageBytes, 2 * all);
        long gaps = all / (TIGHT_GAPS_SHARE - 1);
        return Math.max(heapBytes(), all + gaps + newestPage + outsideBytes);
    }

    void tighten(boolean tight) {
        gapsShare = tight ? TIGHT_GAPS_SHARE : GAPS_SHARE;
    }

    /// Whether a tree that was current at [#forgetReplaced] keeps much memory of its own.
    boolean muchReplaced() {
        return replacedBytes > Math.max(maxYoungBytes(), heapBytes() / REPLACED_SHARE);
    }

    void forgetReplaced() {
        replacedBytes = 0;
    }

    /// Returns an instance without leaves.
    Pages emptied() {
        return new Pages(pageBytes);
    }

    /// Copies the next leaf that should move to the newest page.
    ///
    /// @return the copy, which must replace that leaf in the tree; null if no leaf should move
    Leaf moveNext() {
        Leaf leaf;
        if (youngBytes > maxYoungBytes()) {
            leaf = young.getFirst();
        } else if (movableBytes > 0 && (emptying != null || tooManyGaps())) {
            emptying = emptying == null ? emptiest() : emptying;
            leaf = emptying.leaves.getFirst();
        } else {
            movableBytes = Math.min(movableBytes, 0);
            return null;
        }
        movableBytes -= release(leaf);
        return copyToPage(leaf);
    }

    /// Whether the pages other than the newest have too many gaps.
    private boolean tooManyGaps() {
        long all = (pages.size() - 1L) * pageBytes;
        return gapsShare * (all - (liveBytes - filling.liveBytes)) > all;
    }

    private Page emptiest() {
        return pages.values().stream().filter(page -> page != filling)
                .min(Comparator.comparingInt(page -> page.liveBytes)).orElseThrow();
    }

    private Leaf copyToPage(Leaf leaf) {
        int size = sizeBytes(leaf);
        if (filling == null || filling.used + size > pageBytes) {
            Page full = filling;
            filling = new Page(pageBytes);
            pages.put(filling.bytes, filling);
            if (full != null) {
                dropIfEmpty(full);
            }
        }
        Leaf copy = leaf.copyTo(filling.bytes, filling.used);
        filling.leaves.add(copy);
        filling.used += size;
        filling.liveBytes += size;
        liveBytes += size;
        return copy;
    }

    /// Forgets a leaf, and returns the size of the gap that it leaves in a page.
    private int release(Leaf leaf) {
        int size = sizeBytes(leaf);
        replacedBytes += size;
        Page page = pages.get(leaf.bytes);
        if (page == null) {
            youngBytes -= young.remove(leaf) ? size : 0;
            return 0;
        }
        page.leaves.remove(leaf);
        page.liveBytes -= size;
        liveBytes -= size;
        dropIfEmpty(page);
        return size;
    }

    private void dropIfEmpty(Page page) {
        if (page != filling && page.leaves.isEmpty()) {
            pages.remove(page.bytes);
            emptying = page == emptying ? null : emptying;
        }
    }

    /// A leaf without keys does not move, because the tree finds a leaf by its first key.
    private boolean fitsIntoPage(Leaf leaf) {
        return leaf.size() > 0 && small(leaf);
    }

    private long outsideBytes(Leaf leaf) {
        return LEAF_OBJECT_BYTES + leaf.oldBytes() + (small(leaf) ? 0 : sizeBytes(leaf));
    }

    private boolean small(Leaf leaf) {
        return sizeBytes(leaf) <= Math.min(MAX_LEAF_BYTES, pageBytes / 2);
    }

    private int maxYoungBytes() {
        return pageBytes / 2;
    }

    private static int sizeBytes(Leaf leaf) {
        return leaf.shape().sizeBytes();
    }
}
