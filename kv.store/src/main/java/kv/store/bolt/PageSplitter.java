package kv.store.bolt;

import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.function.ObjLongConsumer;

/// Splits the byte stream of a bbolt file without free pages into its tree pages, in the order of
/// their numbers. It buffers one page, and ignores the bytes after the last page. One thread.
final class PageSplitter extends OutputStream {

    private final Path name;
    private final ObjLongConsumer<Page> pageConsumer;
    /// Collects the current page, which begins at `offset` in the file. Its limit is the number of
    /// bytes expected.
    private ByteBuffer buffer = allocate(Meta.SIZE);
    private long offset;
    /// Null until the first meta page is read.
    private Meta meta;

    /// @param name the file's name in error messages
    /// @param pageConsumer receives each page with its number; the page is only valid during the
    ///     call
    PageSplitter(Path name, ObjLongConsumer<Page> pageConsumer) {
        this.name = name;
        this.pageConsumer = pageConsumer;
    }

    private static ByteBuffer allocate(int length) {
        return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
        int done = 0;
        while (done < length && !isComplete()) {
            int count = Math.min(length - done, buffer.remaining());
            buffer.put(bytes, from + done, count);
            done += count;
            if (!buffer.hasRemaining()) {
                onBufferFull();
            }
        }
    }

    /// @throws BoltDamage if pages are missing
    void requireComplete() {
        if (!isComplete()) {
            throw new BoltDamage(name, offset + buffer.position(), "the file ends too early");
        }
    }

    private boolean isComplete() {
        return meta != null && offset / meta.pageSize() >= meta.highWater();
    }

    /// Passes on the buffered page, or extends the buffer if the page's header shows that the page
    /// is longer. So this runs twice for a page with overflow.
    private void onBufferFull() {
        int length = offset == 0 ? metaPagesLength() : treePageLength();
        if (length > buffer.limit()) {
            buffer = length <= buffer.capacity() ? buffer.limit(length)
                    : allocate(length).put(buffer.flip());
            return;
        }
        if (offset > 0) {
            pageConsumer.accept(new Page(name, offset, buffer), offset / meta.pageSize());
        }
        offset += length;
        buffer.clear().limit(meta.pageSize());
    }

    private int metaPagesLength() {
        Meta.problem(buffer).ifPresent(problem -> {
            throw new BoltDamage(name, 0, problem);
        });
        meta = Meta.decode(buffer);
        if (meta.freelist() != Meta.NO_FREELIST) {
            throw new BoltDamage(name, 0, "a list of free pages, which kvd does not write");
        }
        return PageLayout.META_PAGES * meta.pageSize();
    }

    private int treePageLength() {
        long id = offset / meta.pageSize();
        long slots = 1 + Integer.toUnsignedLong(buffer.getInt(12));
        if (buffer.getLong(0) != id || slots > meta.highWater() - id
                || slots * meta.pageSize() > Integer.MAX_VALUE) {
            throw new BoltDamage(name, offset, "page " + id + " has a wrong number or length");
        }
        return (int) slots * meta.pageSize();
    }
}
