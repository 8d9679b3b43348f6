package kv.store.column;

import java.util.Arrays;
import java.util.Objects;

/// A `long` for each slot, in pages. The garbage collector sees one object for a thousand rows, and
/// growing copies no numbers. Not thread-safe.
public final class LongColumn {

    private static final int PAGE_BITS = 10;
    static final int PAGE_SLOTS = 1 << PAGE_BITS;

    private final long unset;
    private long[][] pages = new long[0][];

    /// @param unset the number of a slot that was never set
    public LongColumn(long unset) {
        this.unset = unset;
    }

    /// Returns the number of a slot.
    public long get(int slot) {
        int page = slot >>> PAGE_BITS;
        return page < pages.length && pages[page] != null
                ? pages[page][slot & PAGE_SLOTS - 1] : unset;
    }

    /// Sets the number of a slot.
    public void set(int slot, long number) {
        int page = slot >>> PAGE_BITS;
        if (page >= pages.length || pages[page] == null) {
            if (number == unset) {
                return;
            }
            allocate(page);
        }
        pages[page][slot & PAGE_SLOTS - 1] = number;
    }

    /// Unsets a slot, and releases its page if no other slot of that page is set. The first page
    /// stays, so that a table with few rows does not allocate a page for each new row.
    public void release(int slot) {
        set(slot, unset);
        int page = slot >>> PAGE_BITS;
        if (page == 0 || page >= pages.length || pages[page] == null) {
            return;
        }
        // Rows often end in the order of their slots, so the search begins at the next slot.
        for (int i = 1; i < PAGE_SLOTS; i++) {
            if (pages[page][slot + i & PAGE_SLOTS - 1] != unset) {
                return;
            }
        }
        pages[page] = null;
    }

    /// The number of pages that take memory.
    public long pageCount() {
        return Arrays.stream(pages).filter(Objects::nonNull).count();
    }

    /// Unsets all slots and releases their memory.
    public void clear() {
        pages = new long[0][];
    }

    private void allocate(int page) {
        if (page >= pages.length) {
            pages = Arrays.copyOf(pages, 2 * page + 1);
        }
        pages[page] = new long[PAGE_SLOTS];
        Arrays.fill(pages[page], unset);
    }
}
