package kv.member.storage.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import kv.api.spi.storage.Slice;
import kv.store.bolt.EngineLoader;
import kv.store.bolt.EngineLoader.RowSink;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;

/// Decodes the output of a [RowEncoder], from chunks of any size. No row of a block is passed on
/// before the block's checksum is verified. Needs memory for two blocks. One thread.
final class RowDecoder {

    private final long maxBlockBytes;
    private final RowSink sink;
    private final CRC32C checksum = new CRC32C();
    private final ByteBuffer header = ByteBuffer.allocate(RowEncoder.HEADER_BYTES);
    private ByteBuffer compressed = ByteBuffer.allocate(0);
    private ByteBuffer rows = ByteBuffer.allocate(0);
    private long offset;
    private int lastTable;
    private byte[] lastKey;
    private boolean ended;

    /// @param maxBlockBytes a larger block is refused before memory is taken for it
    RowDecoder(long maxBlockBytes, RowSink sink) {
        this.maxBlockBytes = maxBlockBytes;
        this.sink = sink;
    }

    /// Decodes the next bytes of the snapshot.
    ///
    /// @throws IOException if the bytes are damaged
    void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            require(!ended, "bytes after the end");
            if (header.hasRemaining() && fill(header, bytes)) {
                beginBlock();
            }
            if (!header.hasRemaining() && fill(compressed, bytes)) {
                decompress();
                passRows();
                offset += header.clear().limit() + compressed.limit();
            }
        }
    }

    /// Checks that the snapshot was complete. Called after the last byte.
    ///
    /// @throws IOException if rows are missing
    void finish() throws IOException {
        require(ended, "the end is missing");
    }

    /// Copies as many bytes as fit from `source` to `target`, and returns whether `target` is full.
    private static boolean fill(ByteBuffer target, ByteBuffer source) {
        int length = Math.min(target.remaining(), source.remaining());
        source.get(target.array(), target.position(), length);
        return !target.position(target.position() + length).hasRemaining();
    }

    private void beginBlock() throws IOException {
        require(header.getInt(3 * Integer.BYTES) == RowEncoder.headerChecksum(header.array()),
                "a header with a wrong checksum");
        rows = reuseOrAllocate(rows, header.getInt(0));
        compressed = reuseOrAllocate(compressed, header.getInt(Integer.BYTES));
    }

    private ByteBuffer reuseOrAllocate(ByteBuffer used, int size) throws IOException {
        require(size > 0, "a block of an invalid size");
        if (size > maxBlockBytes) {
            throw new IOException("the snapshot has a block of " + size
                    + " bytes, but this member has memory for " + maxBlockBytes);
        }
        return size <= used.capacity() ? used.clear().limit(size) : ByteBuffer.allocate(size);
    }

    private void decompress() throws IOException {
        try {
            int size = LZ4Factory.fastestInstance().safeDecompressor().decompress(
                    compressed.array(), 0, compressed.limit(), rows.array(), 0, rows.limit());
            require(size == rows.limit(), "a block that is shorter than its header says");
        } catch (LZ4Exception invalid) {
            throw new IOException(damageMessage("a block that cannot be decompressed"), invalid);
        }
        checksum.update(rows.array(), 0, rows.limit());
        require(header.getInt(2 * Integer.BYTES) == (int) checksum.getValue(),
                "a block with a wrong checksum");
    }

    private void passRows() throws IOException {
        while (rows.hasRemaining()) {
            int table = rows.get();
            ended = table == RowEncoder.END_MARKER && !rows.hasRemaining();
            if (!ended) {
                passRow(table);
            }
        }
    }

    private void passRow(int table) throws IOException {
        require(table >= lastTable && table < EngineLoader.ORDER.size(), "an unexpected table");
        require(rows.remaining() >= 2 * Integer.BYTES, "a row that exceeds its block");
        int keySize = rows.getInt();
        int valueSize = rows.getInt();
        byte[] key = take(keySize).toBytes();
        require(table > lastTable || Arrays.compareUnsigned(lastKey, key) < 0,
                "a key that is not greater than the previous one");
        lastTable = table;
        lastKey = key;
        sink.row(EngineLoader.ORDER.get(table), key, take(valueSize));
    }

    private Slice take(int size) throws IOException {
        require(size >= 0 && size <= rows.remaining(), "a row that exceeds its block");
        int from = rows.position();
        rows.position(from + size);
        return new Slice(rows.array(), from, size);
    }

    private void require(boolean sound, String problem) throws IOException {
        if (!sound) {
            throw new IOException(damageMessage(problem));
        }
    }

    private String damageMessage(String problem) {
        return "the snapshot is damaged at offset " + offset + ": " + problem;
    }
}
