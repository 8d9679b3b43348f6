package kv.store.column;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kv.api.spi.storage.Slice;

/// A byte string for each slot, which is empty at first. The strings of neighbouring slots share a
/// page. New strings are appended to it; when it is full or mostly unused, the remaining strings
/// move to a new array. Not thread-safe.
public final class BytesColumn {

    private static final int PAGE_SLOTS = 512;
    /// A longer string has an array of its own, so that packing a page takes little time.
    private static final int MAX_PACKED_BYTES = 1 << 10;
    private static final int SPARE_BYTES = 4 << 10;
    private static final byte[] EMPTY = new byte[0];

    private final List<Page> pages = new ArrayList<>();
    private final Map<Integer, byte[]> unpacked = new HashMap<>();
    private final IntColumn offsets = new IntColumn(0);
    private final IntColumn sizes = new IntColumn(0);

    /// Returns the string of a slot. Later changes of the column do not affect it.
    public Slice get(int slot) {
        int size = sizes.get(slot);
        byte[] array = size == 0 ? EMPTY
                : packed(size) ? pages.get(slot / PAGE_SLOTS).bytes : unpacked.get(slot);
        return new Slice(array, offsets.get(slot), size);
    }

    /// Sets the string of a slot. The array must not be changed afterwards.
    public void set(int slot, byte[] string) {
        clear(slot);
        if (packed(string.length)) {
            offsets.set(slot, page(slot).append(string));
        } else if (string.length > 0) {
            unpacked.put(slot, string);
        }
        sizes.set(slot, string.length);
    }

    /// Makes the string of a slot empty.
    public void clear(int slot) {
        int size = sizes.get(slot);
        sizes.set(slot, 0);
        offsets.set(slot, 0);
        if (packed(size)) {
            page(slot).release(size);
        } else if (size > 0) {
            unpacked.remove(slot);
        }
    }

    private static boolean packed(int size) {
        return size > 0 && size <= MAX_PACKED_BYTES;
    }

    private Page page(int slot) {
        while (pages.size() <= slot / PAGE_SLOTS) {
            pages.add(new Page(pages.size() * PAGE_SLOTS));
        }
        return pages.get(slot / PAGE_SLOTS);
    }

    private final class Page {

        private final int firstSlot;
        private byte[] bytes = EMPTY;
        private int used;
        /// The part of `used` that belongs to current strings.
        private int live;

        Page(int firstSlot) {
            this.firstSlot = firstSlot;
        }

        /// Adds a string, and returns its offset.
        int append(byte[] string) {
            if (bytes.length - used < string.length) {
                pack();
            }
            System.arraycopy(string, 0, bytes, used, string.length);
            used += string.length;
            live += string.length;
            return used - string.length;
        }

        void release(int size) {
            live -= size;
            if (bytes.length > 2 * wantedBytes()) {
                pack();
            }
        }

        private int wantedBytes() {
            return live + Math.max(live / 4, SPARE_BYTES);
        }

        private void pack() {
            byte[] old = bytes;
            bytes = new byte[wantedBytes()];
            used = 0;
            for (int slot = firstSlot; slot < firstSlot + PAGE_SLOTS; slot++) {
                int size = sizes.get(slot);
                if (packed(size)) {
                    System.arraycopy(old, offsets.get(slot), bytes, used, size);
                    offsets.set(slot, used);
                    used += size;
                }
            }
        }
    }
}
