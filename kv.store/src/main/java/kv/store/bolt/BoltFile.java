package kv.store.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;

/// Reads a bbolt database file page by page. Needs memory for one page, which can be as large as
/// the largest row, and one bit for each page. One thread at a time.
///
/// The content is not trusted: with any input, every method terminates and either returns a result
/// or throws a [BoltDamage] with the position.
public final class BoltFile implements AutoCloseable {

    private final StoreFile file;
    private final long sizeBytes;
    private final Meta meta;
    private LongConsumer pagesRead = bytes -> { };

    /// Receives the buckets of the root bucket in ascending order, without those nested in them.
    @FunctionalInterface
    public interface Buckets {

        /// Returns the receiver of the bucket's keys and values; null if they are not needed.
        BiConsumer<byte[], byte[]> begin(byte[] name);
    }

    private BoltFile(StoreFile file, long sizeBytes, Meta meta) {
        this.file = file;
        this.sizeBytes = sizeBytes;
        this.meta = meta;
    }

    /// Opens a file and reads its meta pages.
    ///
    /// @throws IOException if the file does not exist or cannot be opened
    /// @throws BoltDamage if it is not a bbolt database or is truncated
    public static BoltFile open(FileAccess files, Path path) throws IOException {
        StoreFile file = files.open(path, OpenMode.READ);
        try {
            long size = file.sizeBytes();
            BoltFile opened = new BoltFile(file, size, newest(file, size));
            opened.checkSize();
            return opened;
        } catch (RuntimeException | Error failed) {
            file.close();
            throw failed;
        }
    }

    /// Finds the newer of the two meta pages that is valid. The position of the second one depends
    /// on the page size, which is stored in the first. If the first is invalid, all possible page
    /// sizes are tried.
    private static Meta newest(StoreFile file, long sizeBytes) {
        Optional<Meta> first = meta(file, 0);
        Optional<Meta> second = first.flatMap(meta -> meta(file, meta.pageSize()));
        for (int size = Meta.MIN_PAGE; first.isEmpty() && second.isEmpty()
                && size <= Meta.MAX_PAGE && size + Meta.SIZE <= sizeBytes; size *= 2) {
            int pageSize = size;
            second = meta(file, size).filter(meta -> meta.pageSize() == pageSize);
        }
        if (first.isEmpty() && second.isEmpty()) {
            throw new BoltDamage(file.path(), 0, "both meta pages are invalid ("
                    + problem(file) + "); it is not a bbolt database, or its start is damaged");
        }
        if (first.isEmpty() || second.isEmpty()) {
            return first.orElseGet(second::get);
        }
        return Long.compareUnsigned(first.get().txid(), second.get().txid()) >= 0
                ? first.get() : second.get();
    }

    private static Optional<Meta> meta(StoreFile file, long offset) {
        ByteBuffer page = read(file, offset, Meta.SIZE);
        return page.limit() < Meta.SIZE || Meta.problem(page).isPresent()
                ? Optional.empty() : Optional.of(Meta.decode(page));
    }

    private static String problem(StoreFile file) {
        ByteBuffer page = read(file, 0, Meta.SIZE);
        return page.limit() < Meta.SIZE ? "the file has " + page.limit() + " bytes"
                : Meta.problem(page).orElse("");
    }

    private static ByteBuffer read(StoreFile file, long offset, int length) {
        ByteBuffer bytes = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        int read = file.read(bytes, offset);
        return bytes.limit(read);
    }

    private void checkSize() {
        if (meta.highWater() < PageLayout.META_PAGES
                || meta.highWater() > sizeBytes / meta.pageSize()) {
            throw new BoltDamage(file.path(), sizeBytes, "the file has " + sizeBytes
                    + " bytes, but its meta page counts " + Long.toUnsignedString(meta.highWater())
                    + " pages of " + meta.pageSize());
        }
    }

    /// The root bucket, which contains all others.
    public BoltBucket root() {
        return BoltBucket.ofRoot(this, meta.root());
    }

    /// Size of the database in bytes; the file may be longer.
    public long databaseBytes() {
        return meta.highWater() * meta.pageSize();
    }

    /// Reads and checks the whole file, like bbolt's own check: page numbers and types, bounds, key
    /// order, no page used twice and, if the file has a list of free pages, every page is either
    /// used or free.
    ///
    /// @throws BoltDamage for the first problem found
    public void check() {
        check(name -> null);
    }

    /// Like [#check()], and passes on the rows, so that the file is read only once.
    public void check(Buckets buckets) {
        BitSet seen = new BitSet();
        seen.set(0, PageLayout.META_PAGES);
        if (meta.freelist() == Meta.NO_FREELIST) {
            root().checkAsRoot(seen, buckets);
            return;
        }
        BitSet free = freePages(seen);
        root().checkAsRoot(seen, buckets);
        if (free.intersects(seen)) {
            free.and(seen);
            throw damage(free.nextSetBit(0), "page that is both in use and listed as free");
        }
        free.or(seen);
        if (free.nextClearBit(0) < meta.highWater()) {
            throw damage(free.nextClearBit(0), "page that is neither in use nor free");
        }
    }

    /// Like [#check()], but also rejects a file with one invalid meta page, which can still be
    /// read.
    ///
    /// @param progress receives the number of bytes that are checked
    public void verify(LongConsumer progress) {
        for (int id = 0; id < PageLayout.META_PAGES; id++) {
            if (meta(file, (long) id * meta.pageSize()).isEmpty()) {
                throw damage(id, "an invalid meta page");
            }
        }
        long[] checked = new long[1];
        pagesRead = bytes -> progress.accept(checked[0] += bytes);
        try {
            check();
        } finally {
            pagesRead = bytes -> { };
        }
    }

    private BitSet freePages(BitSet seen) {
        long id = meta.freelist();
        ByteBuffer page = slots(id, seen, ByteBuffer.allocate(0));
        if (Short.toUnsignedInt(page.getShort(8)) != PageLayout.FREELIST) {
            throw damage(id, "page that should be the list of free pages but is not");
        }
        long count = Short.toUnsignedInt(page.getShort(10));
        int at = PageLayout.HEADER;
        if (count == 0xffff) {
            count = page.getLong(at);
            at += Long.BYTES;
        }
        if (count < 0 || count > (page.limit() - at) / Long.BYTES) {
            throw damage(id, "list of " + count + " free pages that exceeds its page");
        }
        BitSet free = new BitSet();
        for (; count > 0; count--, at += Long.BYTES) {
            long freePage = page.getLong(at);
            if (freePage < PageLayout.META_PAGES || freePage >= meta.highWater()) {
                throw damage(id, "list of free pages with page " + freePage);
            }
            free.set((int) freePage);
        }
        return free;
    }

    /// Reads a tree page and marks it as seen; it must not have been seen before.
    ///
    /// @param spare holds the page if it is large enough
    Page page(long id, BitSet seen, ByteBuffer spare) {
        ByteBuffer bytes = slots(id, seen, spare);
        return new Page(file.path(), id * meta.pageSize(), bytes);
    }

    private ByteBuffer slots(long id, BitSet seen, ByteBuffer spare) {
        if (id < PageLayout.META_PAGES || id >= meta.highWater() || id > Integer.MAX_VALUE) {
            throw new BoltDamage(file.path(), 0, "a reference to invalid page "
                    + Long.toUnsignedString(id) + " of " + meta.highWater());
        }
        ByteBuffer first = readUpTo(id, meta.pageSize(), spare.clear());
        if (first.getLong(0) != id) {
            throw damage(id, "page " + id + " has page number "
                    + Long.toUnsignedString(first.getLong(0)));
        }
        long slots = 1 + Integer.toUnsignedLong(first.getInt(12));
        if (slots > meta.highWater() - id || slots * meta.pageSize() > Integer.MAX_VALUE) {
            throw damage(id, "page with an invalid length of " + slots + " pages");
        }
        int end = (int) (id + slots);
        int taken = seen.nextSetBit((int) id);
        if (taken >= 0 && taken < end) {
            throw damage(taken, "page that is used twice");
        }
        seen.set((int) id, end);
        pagesRead.accept(slots * meta.pageSize());
        return slots == 1 ? first : readUpTo(id, (int) slots * meta.pageSize(), first);
    }

    /// Continues to read a page, of which `begun` has the bytes before its position.
    private ByteBuffer readUpTo(long id, int length, ByteBuffer begun) {
        ByteBuffer bytes = begun.capacity() >= length ? begun.limit(length)
                : ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN).put(begun.flip());
        file.read(bytes, id * meta.pageSize() + bytes.position());
        if (bytes.hasRemaining()) {
            throw damage(id, "page that extends past the end of the file");
        }
        return bytes;
    }

    Page inline(byte[] bucket, long offset) {
        return new Page(file.path(), offset + PageLayout.BUCKET_HEADER,
                LittleEndian.from(bucket, PageLayout.BUCKET_HEADER));
    }

    BoltDamage damage(long id, String problem) {
        return new BoltDamage(file.path(), id * meta.pageSize(), problem);
    }

    /// Closes the file.
    @Override
    public void close() {
        file.close();
    }
}
