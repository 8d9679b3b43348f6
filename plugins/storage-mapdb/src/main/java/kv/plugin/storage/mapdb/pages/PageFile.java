package kv.plugin.storage.mapdb.pages;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import kv.api.spi.storage.StorageException;

/// The file with the pages: a slot with a header, followed by one slot for each page.
///
/// The engine's thread writes through the channel, so that a full disk causes an exception. All
/// threads read through a memory mapping, because interrupting a read on the channel would close
/// it. Both use the same page cache. The checksum of a slot is verified when it is first read after
/// opening, and again by `verify`.
final class PageFile implements AutoCloseable {

    private static final long MAGIC = 0x6b76_6450_6167_6573L; // "kvdPages"
    private static final int FORMAT = 1;
    private static final int CHUNK_PAGES = 1024;
    private static final long CHUNK_BYTES = (long) CHUNK_PAGES * PageFormat.SLOT_BYTES;
    private static final int WRITE_BYTES = 64 * PageFormat.SLOT_BYTES;

    private volatile Path path;
    private final FileChannel channel;
    private final boolean readOnly;
    private final Arena arena = Arena.ofShared();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(WRITE_BYTES);
    private volatile Chunk[] chunks = {};
    private volatile long lastFlush;

    private PageFile(Path path, FileChannel channel, boolean readOnly) {
        this.readOnly = readOnly;
        this.path = path;
        this.channel = channel;
    }

    /// Creates a file without pages. On return, the content is durable, but the file's name is not.
    static PageFile create(Path path) {
        PageFile file = open(path, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING);
        try {
            file.channel.write(header(), 0);
            file.channel.force(true);
            return file;
        } catch (IOException e) {
            file.close();
            throw Damage.failed(path, e);
        }
    }

    static PageFile open(Path path) {
        return withHeader(open(path, StandardOpenOption.READ));
    }

    /// Opens a file without locking it.
    static PageFile openReadOnly(Path path) {
        try {
            return withHeader(
                    new PageFile(path, FileChannel.open(path, StandardOpenOption.READ), true));
        } catch (IOException e) {
            throw Damage.failed(path, e);
        }
    }

    private static PageFile withHeader(PageFile file) {
        Path path = file.path;
        try {
            ByteBuffer found = ByteBuffer.allocate(PageFormat.SLOT_BYTES);
            file.channel.read(found, 0);
            if (!found.flip().equals(header())) {
                throw Damage.at(path, 0, "it does not start with the header of a page file");
            }
            return file;
        } catch (IOException e) {
            throw Damage.failed(path, e);
        } catch (StorageException e) {
            file.close();
            throw e;
        }
    }

    private static PageFile open(Path path, StandardOpenOption... more) {
        StandardOpenOption[] options = Arrays.copyOf(more, more.length + 2);
        options[more.length] = StandardOpenOption.READ;
        options[more.length + 1] = StandardOpenOption.WRITE;
        try {
            PageFile file = new PageFile(path, FileChannel.open(path, options), false);
            file.lock();
            return file;
        } catch (IOException e) {
            throw Damage.failed(path, e);
        }
    }

    private void lock() throws IOException {
        FileLock lock = null;
        try {
            lock = channel.tryLock();
        } catch (OverlappingFileLockException e) {
            // This process already has the file open, which is reported like a lock of another
            // process.
        }
        if (lock == null) {
            close();
            throw new StorageException("the MapDB store in " + path.toAbsolutePath().getParent()
                    + " is in use: " + path.getFileName() + " is locked; stop the process that has"
                    + " it open, then start again", null);
        }
    }

    Path path() {
        return path;
    }

    boolean readOnly() {
        return readOnly;
    }

    void renamed(Path name) {
        path = name;
    }

    /// Sets the number of the newest flush. A page with a higher number is damaged.
    void lastFlush(long flush) {
        lastFlush = flush;
    }

    /// Maps the first `pages` pages and checks that the file contains them.
    void requirePages(int pages) {
        try {
            long bytes = (1L + pages) * PageFormat.SLOT_BYTES;
            if (channel.size() < bytes) {
                throw Damage.at(path, channel.size(), "it ends before page " + (pages - 1));
            }
            extend(pages);
        } catch (IOException e) {
            throw Damage.failed(path, e);
        }
    }

    /// Copies bytes of a page.
    ///
    /// @return a description of the damage; null if the page is valid
    String copy(int page, int at, byte[] into, int position, int length) {
        Chunk chunk = chunks[page / CHUNK_PAGES];
        int slot = page % CHUNK_PAGES;
        try {
            if (!chunk.seen[slot]) {
                String fault = PageFormat.fault(chunk.slot(slot), page, lastFlush);
                if (fault != null) {
                    return fault;
                }
                chunk.seen[slot] = true;
            }
            long from = (long) slot * PageFormat.SLOT_BYTES + at;
            MemorySegment.copy(chunk.bytes, JAVA_BYTE, from, into, position, length);
            return null;
        } catch (InternalError e) {
            // The memory mapping throws this error if the underlying read fails.
            return "page " + page + " cannot be read: " + e.getMessage();
        }
    }

    /// Verifies a page on disk. Returns a description of the damage; null if the page is valid.
    String fault(int page) {
        chunks[page / CHUNK_PAGES].seen[page % CHUNK_PAGES] = false;
        return copy(page, 0, new byte[1], 0, 1);
    }

    /// Number of the flush that wrote page 0 on disk; 0 if the page is torn or missing.
    long newestFlush() {
        ByteBuffer slot = ByteBuffer.allocate(PageFormat.SLOT_BYTES);
        try {
            channel.read(slot, offset(0));
        } catch (IOException e) {
            throw Damage.failed(path, e);
        }
        return PageFormat.fault(slot, 0, Long.MAX_VALUE) == null ? PageFormat.flush(slot) : 0;
    }

    StorageException damaged(int page, String fault) {
        return Damage.at(path, offset(page), fault);
    }

    /// Writes pages without syncing.
    ///
    /// @param numbers the numbers of the pages in ascending order
    void write(int[] numbers, PageSource source, long flush) {
        try {
            int at = 0;
            while (at < numbers.length) {
                at += writeRun(numbers, at, source, flush);
            }
        } catch (IOException e) {
            throw Damage.failed(path, e);
        }
    }

    /// Writes a run of consecutive pages with one call. Returns the number of
    /// pages in the run.
    private int writeRun(int[] numbers, int first, PageSource source, long flush)
            throws IOException {
        buffer.clear();
        int next = first;
        while (next < numbers.length && buffer.hasRemaining()
                && numbers[next] - numbers[first] == next - first) {
            PageFormat.put(buffer, source.page(numbers[next]), numbers[next], flush);
            next++;
        }
        buffer.flip();
        long at = offset(numbers[first]);
        while (buffer.hasRemaining()) {
            at += channel.write(buffer, at);
        }
        return next - first;
    }

    /// Maps at least `pages` pages. A writable file may become larger than that.
    void extend(int pages) throws IOException {
        int needed = (pages + CHUNK_PAGES - 1) / CHUNK_PAGES;
        int mapped = chunks.length;
        if (needed <= mapped) {
            return;
        }
        long end = PageFormat.SLOT_BYTES + needed * CHUNK_BYTES;
        if (channel.size() < end && !readOnly) {
            channel.write(ByteBuffer.allocate(1), end - 1);
        }
        Chunk[] more = Arrays.copyOf(chunks, needed);
        for (int i = mapped; i < needed; i++) {
            long start = PageFormat.SLOT_BYTES + i * CHUNK_BYTES;
            long bytes = Math.min(CHUNK_BYTES, channel.size() - start);
            more[i] = new Chunk(
                    channel.map(FileChannel.MapMode.READ_ONLY, start, bytes, arena),
                    new boolean[CHUNK_PAGES]);
        }
        chunks = more;
    }

    void force() {
        try {
            channel.force(true);
        } catch (IOException e) {
            throw Damage.failed(path, e);
        }
    }

    /// Closes the file. Must only be called when no thread reads from it any more.
    @Override
    public void close() {
        try {
            arena.close();
            channel.close();
        } catch (IOException e) {
            throw Damage.failed(path, e);
        }
    }

    private static long offset(int page) {
        return (1L + page) * PageFormat.SLOT_BYTES;
    }

    private static ByteBuffer header() {
        ByteBuffer header = ByteBuffer.allocate(PageFormat.SLOT_BYTES);
        return header.putLong(MAGIC).putInt(FORMAT).putInt(PageFormat.SLOT_BYTES).rewind();
    }

    /// A mapped part of the file, and which of its slots were verified. Two threads may verify the
    /// same slot at once, which is harmless.
    private record Chunk(MemorySegment bytes, boolean[] seen) {

        ByteBuffer slot(int slot) {
            return bytes.asSlice((long) slot * PageFormat.SLOT_BYTES, PageFormat.SLOT_BYTES)
                    .asByteBuffer();
        }
    }
}
