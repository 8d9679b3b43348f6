package kv.member.storage.snapshot;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.zip.CRC32C;
import kv.api.spi.storage.StorageReads;
import kv.store.bolt.EngineLoader;
import kv.store.range.Interval;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;

/// Encodes a snapshot for another kvd member as compressed blocks of rows. Unlike a database file,
/// the blocks are made in one pass and can be loaded while they arrive. Needs memory for three
/// blocks. One thread at a time.
///
/// ```
/// block   size u32 | compressed size u32 | CRC of the rows u32 | CRC of these 12 bytes u32 | LZ4
/// row     table u8 | key size u32 | value size u32 | key | value
/// ```
///
/// Numbers are big endian. A table is its position in [EngineLoader#ORDER], and the last block ends
/// with the byte [#END_MARKER]. The CRC-32C of the rows includes all earlier blocks, so none can be
/// lost.
public final class RowEncoder implements Iterator<byte[]> {

    static final int HEADER_BYTES = 4 * Integer.BYTES;
    static final byte END_MARKER = -1;
    /// The target size of a block before compression: it ends with the row that reaches this size.
    static final int BLOCK_BYTES = 512 << 10;

    private static final int ROW_HEADER_BYTES = 1 + 2 * Integer.BYTES;

    private final StorageReads state;
    private final CRC32C checksum = new CRC32C();
    private ByteBuffer rows = ByteBuffer.allocate(1);
    private byte[] block = {};
    private int tableIndex;
    private byte[] nextKey = {};

    /// @param state the rows to encode, which must not change until the last block is made
    public RowEncoder(StorageReads state) {
        this.state = state;
    }

    static int headerChecksum(byte[] header) {
        CRC32C crc = new CRC32C();
        crc.update(header, 0, HEADER_BYTES - Integer.BYTES);
        return (int) crc.getValue();
    }

    @Override
    public boolean hasNext() {
        return tableIndex < EngineLoader.ORDER.size();
    }

    @Override
    public byte[] next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        rows.clear();
        for (; hasNext(); tableIndex++) {
            state.scanBriefly(EngineLoader.ORDER.get(tableIndex), nextKey, null, this::add);
            if (rows.position() >= BLOCK_BYTES) {
                return compressBlock();
            }
            nextKey = new byte[0];
        }
        rows.put(END_MARKER);
        return compressBlock();
    }

    private boolean add(byte[] key, int keySize, byte[] value, int valueSize) {
        int size = ROW_HEADER_BYTES + keySize + valueSize;
        if (size >= rows.remaining()) { // one byte stays free for the end
            rows = ByteBuffer.allocate(2 * rows.position() + size + 1).put(rows.flip());
        }
        rows.put((byte) tableIndex).putInt(keySize).putInt(valueSize)
                .put(key, 0, keySize).put(value, 0, valueSize);
        if (rows.position() < BLOCK_BYTES) {
            return true;
        }
        nextKey = Interval.after(Arrays.copyOf(key, keySize));
        return false;
    }

    private byte[] compressBlock() {
        LZ4Compressor lz4 = LZ4Factory.fastestInstance().fastCompressor();
        int room = HEADER_BYTES + lz4.maxCompressedLength(rows.capacity());
        if (block.length < room) {
            block = new byte[room];
        }
        checksum.update(rows.array(), 0, rows.position());
        int size = lz4.compress(rows.array(), 0, rows.position(), block, HEADER_BYTES);
        ByteBuffer.wrap(block).putInt(rows.position()).putInt(size)
                .putInt((int) checksum.getValue()).putInt(headerChecksum(block));
        return Arrays.copyOf(block, HEADER_BYTES + size);
    }
}
