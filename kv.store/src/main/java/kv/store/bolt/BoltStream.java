package kv.store.bolt;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import kv.api.spi.storage.StorageReads;
import kv.store.range.InconsistentStore;

/// Produces a bbolt database file with all tables of a state as a stream. The length is known
/// before the first byte, and no temporary file is needed. One thread at a time. The caller pulls
/// the bytes, at the pace of the receiver.
///
/// The state is read twice, first for lengths and then for content. Memory is limited to 1 MiB,
/// twice the largest row, and one page for each tree level.
public final class BoltStream {

    private static final int PAGE_SIZE = 4096;
    private static final int WINDOW_BYTES = 256 << 10;
    private static final long TXID = 2;

    private final long sizeBytes;
    private final long rootPage;
    private final PageEncoder encoder;
    private final DatabaseBuilder builder;
    private long taken;
    private boolean built;

    private BoltStream(StorageReads rows, Meta meta) {
        sizeBytes = meta.highWater() * meta.pageSize();
        rootPage = meta.root();
        encoder = new PageEncoder(meta);
        builder = new DatabaseBuilder(rows, encoder, true);
    }

    /// Runs the first pass, which only reads lengths. May take long.
    ///
    /// @param rows a state that does not change until the end of the stream
    /// @param abandoned polled during the pass; true cancels it, and the result is empty
    public static Optional<BoltStream> of(StorageReads rows, BooleanSupplier abandoned) {
        return of(rows, abandoned, PAGE_SIZE);
    }

    static Optional<BoltStream> of(StorageReads rows, BooleanSupplier abandoned, int pageSize) {
        PageCounter counter = new PageCounter(pageSize);
        DatabaseBuilder lengths = new DatabaseBuilder(rows, counter, false);
        if (!lengths.turn(abandoned)) {
            return Optional.empty();
        }
        return Optional.of(new BoltStream(rows, new Meta(pageSize, lengths.rootPage(),
                Meta.NO_FREELIST, counter.highWater(), TXID)));
    }

    /// Length of the file.
    public long sizeBytes() {
        return sizeBytes;
    }

    /// Number of bytes that are not read yet.
    public long remainingBytes() {
        return sizeBytes - taken;
    }

    /// Reads the next bytes of the file; fewer than `length` only at its end.
    ///
    /// @return number of bytes read, 0 at the end
    public int read(byte[] target, int offset, int length) {
        int read = 0;
        while (read < length && remainingBytes() > 0) {
            if (encoder.waiting() == 0) {
                build();
            }
            int more = encoder.take(target, offset + read, length - read);
            read += more;
            taken += more;
        }
        return read;
    }

    private void build() {
        if (!built) {
            built = builder.turn(() -> encoder.waiting() >= WINDOW_BYTES);
        }
        boolean different = built
                && (encoder.highWater() * encoder.pageSize() != sizeBytes
                        || builder.rootPage() != rootPage);
        if (different || encoder.waiting() == 0) {
            throw new InconsistentStore("Two reads of the same storage engine snapshot differ."
                    + " Next: report it; the directory is intact.");
        }
    }
}
