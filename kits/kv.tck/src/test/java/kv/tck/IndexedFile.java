package kv.tck;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.DamagedStorage;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;

/// Sorted rows in one file, which are verified when they are read. Everything is protected by a
/// checksum, except for one deliberate [CheckGap]. The file has a header, the rows, a filter of the
/// keys, and an index of some keys.
final class IndexedFile implements StorageSnapshot {

    private static final int HEADER_BYTES = 28;
    /// Size of a stored key: one byte for the table, followed by a revision.
    private static final int KEY_BYTES = 18;
    private static final int FILTER_BYTES = 64;
    private static final int BLOCK_ROWS = 16;

    /// The part of the file, or the way to read it, whose integrity check is deliberately left out.
    enum CheckGap {
        NONE, SEQUENCE, CONSISTENT_INDEX, INDEX_LENGTH, KEYS, TABLES, INDEX_KEYS, FILTER,
        SMALL_TABLES, END_OF_LARGE_VALUES, GET, SCAN, SNAPSHOTS, READ_ONLY,
        /// With the following gaps, the engine notices damage but handles it wrongly.
        SKIPS_DAMAGED_ROWS, STARTS_EMPTY, THROWS_ANOTHER_EXCEPTION
    }

    private record Block(byte[] firstKey, int position) {
    }

    private final Path path;
    private final ByteBuffer bytes;
    private final CheckGap checkGap;
    private final CommitPoint point;
    private final int rowsEndOffset;
    private final BitSet filter;
    private final List<Block> index = new ArrayList<>();

    IndexedFile(Path path, byte[] content, CheckGap checkGap) {
        this.path = path;
        this.checkGap = checkGap;
        bytes = ByteBuffer.wrap(content);
        point = new CommitPoint(bytes.getLong(), bytes.getLong());
        rowsEndOffset = bytes.getInt();
        int blocks = bytes.getInt();
        requireIntact(bytes.getInt() == headerChecksum(point, rowsEndOffset, blocks, checkGap));
        byte[] bits = readField(bytes.position(rowsEndOffset), FILTER_BYTES);
        requireIntact(bytes.getInt() == Arrays.hashCode(bits) || checkGap == CheckGap.FILTER);
        filter = BitSet.valueOf(bits);
        while (index.size() < blocks) {
            Block block = new Block(readField(bytes, KEY_BYTES), bytes.getInt());
            requireIntact(bytes.getInt() == blockChecksum(block, checkGap));
            index.add(block);
        }
    }

    static byte[] format(CommitPoint point, SortedMap<byte[], byte[]> rows, CheckGap gap) {
        ByteBuffer out = ByteBuffer.allocate(1 << 18).position(HEADER_BYTES);
        List<Block> blocks = new ArrayList<>();
        BitSet keys = new BitSet();
        int count = 0;
        for (Map.Entry<byte[], byte[]> row : rows.entrySet()) {
            if (count++ % BLOCK_ROWS == 0) {
                blocks.add(new Block(row.getKey(), out.position()));
            }
            keys.set(filterBit(row.getKey()));
            out.put(row.getKey()).putInt(row.getValue().length).put(row.getValue())
                    .putInt(rowChecksum(row.getKey(), row.getValue(), gap));
        }
        int end = out.position();
        byte[] bits = Arrays.copyOf(keys.toByteArray(), FILTER_BYTES);
        out.put(bits).putInt(Arrays.hashCode(bits));
        blocks.forEach(block -> out.put(block.firstKey()).putInt(block.position())
                .putInt(blockChecksum(block, gap)));
        out.flip().putLong(point.sequence()).putLong(point.consistentIndex()).putInt(end)
                .putInt(blocks.size()).putInt(headerChecksum(point, end, blocks.size(), gap));
        return Arrays.copyOf(out.array(), out.limit());
    }

    private static int headerChecksum(CommitPoint point, int end, int blocks, CheckGap gap) {
        return Arrays.hashCode(new long[] {gap == CheckGap.SEQUENCE ? 0 : point.sequence(),
            gap == CheckGap.CONSISTENT_INDEX ? 0 : point.consistentIndex(), end,
            gap == CheckGap.INDEX_LENGTH ? 0 : blocks});
    }

    private static int blockChecksum(Block block, CheckGap gap) {
        return block.position()
                + (gap == CheckGap.INDEX_KEYS ? 0 : Arrays.hashCode(block.firstKey()));
    }

    private static int rowChecksum(byte[] key, byte[] value, CheckGap gap) {
        int checked = gap == CheckGap.SMALL_TABLES && key[0] != key(Table.KEY, key)[0] ? 0
                : gap == CheckGap.END_OF_LARGE_VALUES ? Math.min(value.length, 4096) : value.length;
        return Arrays.hashCode(Arrays.copyOf(value, checked)) + Arrays.hashCode(Arrays.copyOfRange(
                key, gap == CheckGap.TABLES ? 1 : 0, gap == CheckGap.KEYS ? 1 : key.length));
    }

    private static int filterBit(byte[] key) {
        return Math.floorMod(Arrays.hashCode(key), FILTER_BYTES * Byte.SIZE);
    }

    static byte[] key(Table table, byte[] key) {
        return ByteBuffer.allocate(1 + key.length).put((byte) (table.ordinal() + 1)).put(key)
                .array();
    }

    @Override
    public CommitPoint point() {
        return point;
    }

    @Override
    public byte[] get(Table table, byte[] key) {
        byte[] wanted = key(table, key);
        List<byte[]> found = new ArrayList<>();
        if (filter.get(filterBit(wanted))) {
            read(wanted, BLOCK_ROWS, checkGap != CheckGap.GET,
                    (stored, value) -> !(Arrays.equals(stored, wanted) && found.add(value)));
        }
        return found.isEmpty() ? null : found.getFirst();
    }

    /// Scans to the end of the table, and ignores `to`.
    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        byte[] first = key(table, from);
        read(first, Integer.MAX_VALUE, checkGap != CheckGap.SCAN,
                (key, value) -> Arrays.compareUnsigned(key, first) < 0 || key[0] == first[0]
                        && visitor.row(Arrays.copyOfRange(key, 1, key.length), value));
    }

    /// Visits rows from the beginning of the block that has `from`.
    void read(byte[] from, int rows, boolean checks, RowVisitor visitor) {
        ByteBuffer in = bytes.duplicate().position(HEADER_BYTES);
        for (Block block : index) {
            if (Arrays.compareUnsigned(block.firstKey(), from) <= 0) {
                in.position(block.position());
            }
        }
        for (int row = 0; row < rows && in.position() < rowsEndOffset; row++) {
            byte[] key = readField(in, KEY_BYTES);
            byte[] value = readField(in, in.getInt());
            boolean sound = in.getInt() == rowChecksum(key, value, checkGap) || !checks;
            requireIntact(sound || checkGap == CheckGap.SKIPS_DAMAGED_ROWS);
            if (sound && !visitor.row(key, value)) {
                return;
            }
        }
    }

    /// Reads `length` bytes, and requires that the buffer has an `int` after them.
    private byte[] readField(ByteBuffer in, int length) {
        requireIntact(length >= 0 && length <= in.remaining() - Integer.BYTES);
        byte[] field = new byte[length];
        in.get(field);
        return field;
    }

    private void requireIntact(boolean sound) {
        if (!sound) {
            throw checkGap == CheckGap.THROWS_ANOTHER_EXCEPTION
                    ? new IllegalStateException(path.toString())
                    : new DamagedStorage(path + " is damaged", null);
        }
    }

    @Override
    public void close() {
        // The file was read whole.
    }
}
