package kv.store.index;

import java.util.ArrayDeque;
import java.util.Arrays;
import kv.store.schema.Varints;

/// Sorted versions in pages, which are written once and then read once. One thread at a time.
///
/// An entry has three numbers: how many bytes its key shares with the previous key, the size of the
/// rest, and the size of the version's record. The rest of the key and the record follow.
final class SortedRun implements SortedVersions {

    private static final int PAGE_BYTES = 16 << 10;
    private static final int MAX_NUMBERS_BYTES = 3 * Varints.MAX;

    private final ArrayDeque<Page> pages = new ArrayDeque<>();
    private long sizeBytes;
    private byte[] lastKey = new byte[0];
    private int lastKeySize;

    private static final class Page {

        private final byte[] bytes;
        private int used;

        Page(int size) {
            bytes = new byte[size];
        }
    }

    @Override
    public void add(byte[] bytes, int key, int version, int end) {
        int keySize = version - key;
        int shared = Bounds.commonPrefix(lastKey, 0, lastKeySize, bytes, key, version);
        int size = end - key - shared;
        Page page = pageFor(MAX_NUMBERS_BYTES + size);
        int at = Varints.write(page.bytes, page.used, shared);
        at = Varints.write(page.bytes, at, keySize - shared);
        at = Varints.write(page.bytes, at, end - version);
        System.arraycopy(bytes, key + shared, page.bytes, at, size);
        page.used = at + size;
        lastKey = Buffers.withRoom(lastKey, 0, keySize);
        System.arraycopy(bytes, key, lastKey, 0, keySize);
        lastKeySize = keySize;
    }

    /// Ends the writing, and returns the memory that the pages take.
    long finish() {
        lastKey = new byte[0];
        lastKeySize = 0;
        return sizeBytes;
    }

    /// Returns the reader, which is before the first version.
    Reader reader() {
        return new Reader(pages);
    }

    private Page pageFor(int size) {
        Page page = pages.peekLast();
        if (page == null || page.bytes.length - page.used < size) {
            page = new Page(Math.max(size, PAGE_BYTES));
            pages.add(page);
            sizeBytes += page.bytes.length;
        }
        return page;
    }

    /// Reads a run and releases its pages, so that the run shrinks while its target grows. Readers
    /// are ordered like their current versions.
    static final class Reader implements Comparable<Reader> {

        private final ArrayDeque<Page> pages;
        private Page page = new Page(0);
        private int at;
        /// The current key, followed by the record of its version.
        private byte[] entry = new byte[0];
        private int keySize;
        private int entrySize;

        private Reader(ArrayDeque<Page> pages) {
            this.pages = pages;
        }

        /// Goes to the next version.
        ///
        /// @return false if there is none
        boolean next() {
            if (at == page.used) {
                if (pages.isEmpty()) {
                    return false;
                }
                page = pages.remove();
                at = 0;
            }
            int shared = number();
            keySize = shared + number();
            entrySize = keySize + number();
            entry = Buffers.withRoom(entry, 0, entrySize);
            System.arraycopy(page.bytes, at, entry, shared, entrySize - shared);
            at += entrySize - shared;
            return true;
        }

        /// Passes the current version to `target`, and the following ones that come before the
        /// current version of `other`.
        ///
        /// @param other null to pass all versions
        /// @return whether versions remain
        boolean passUpTo(Reader other, SortedVersions target) {
            do {
                target.add(entry, 0, keySize, entrySize);
                if (!next()) {
                    return false;
                }
            } while (other == null || compareTo(other) < 0);
            return true;
        }

        @Override
        public int compareTo(Reader other) {
            int order = Arrays.compareUnsigned(entry, 0, keySize, other.entry, 0, other.keySize);
            return order != 0 ? order : Versions.compare(entry, other.entry, keySize);
        }

        private int number() {
            int number = (int) Varints.read(page.bytes, at);
            at = Varints.end(page.bytes, at);
            return number;
        }
    }
}
