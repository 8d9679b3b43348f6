package kv.store.column;

import java.util.Arrays;

/// A `long` for each slot, in pages. The garbage collector sees one object for a thousand rows, and
/// growing copies no numbers. Not thread-safe.
public final class LongColumn {

    private static final int PAGE_BITS = 10;
    private static final int PAGE_SLOTS = 1 << PAGE_BITS;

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
