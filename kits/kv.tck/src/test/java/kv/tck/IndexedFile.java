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
/// checksum, except for one deliberate [Gap]. The file has a header, the rows, a filter of the
/// keys, and an index of some keys.
final class IndexedFile implements StorageSnapshot {

    private static final int HEADER_BYTES = 28;
    /// Size of a stored key: one byte for the table, followed by a revision.
    private static final int KEY_BYTES = 18;
    private static final int FILTER_BYTES = 64;
    private static final int BLOCK_ROWS = 16;

    /// The part of the file, or the way to read it, whose integrity check is deliberately left out.
    enum Gap {
        NONE, SEQUENCE, CONSISTENT_INDEX, INDEX_LENGTH, KEYS, TABLES, INDEX_KEYS, FILTER,
        SMALL_TABLES, END_OF_LARGE_VALUES, GET, SCAN, SNAPSHOTS, READ_ONLY,
        /// With the following gaps, the engine notices damage but handles it wrongly.
        SKIPS_DAMAGED_ROWS, STARTS_EMPTY, THROWS_ANOTHER_EXCEPTION
    }

    private record Block(byte[] firstKey, int position) {
    }

    private final Path path;
    private final ByteBuffer bytes;
    private final Gap gap;
    private final CommitPoint point;
    private final int rowsEnd;
    private final BitSet filter;
    private final List<Block> index = new ArrayList<>();

    IndexedFile(Path path, byte[] content, Gap gap) {
        this.path = path;
        this.gap = gap;
        bytes = ByteBuffer.wrap(content);
        point = new CommitPoint(bytes.getLong(), bytes.getLong());
        rowsEnd = bytes.getInt();
        int blocks = bytes.getInt();
        require(bytes.getInt() == headerSum(point, rowsEnd, blocks, gap));
        byte[] bits = take(bytes.position(rowsEnd), FILTER_BYTES);
        require(bytes.getInt() == Arrays.hashCode(bits) || gap == Gap.FILTER);
        filter = BitSet.valueOf(bits);
        while (index.size() < blocks) {
            Block block = new Block(take(bytes, KEY_BYTES), bytes.getInt());
            require(bytes.getInt() == blockSum(block, gap));
            index.add(block);
        }
    }

    static byte[] format(CommitPoint point, SortedMap<byte[], byte[]> rows, Gap gap) {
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
                    .putInt(rowSum(row.getKey(), row.getValue(), gap));
        }
        int end = out.position();
        byte[] bits = Arrays.copyOf(keys.toByteArray(), FILTER_BYTES);
        out.put(bits).putInt(Arrays.hashCode(bits));
        blocks.forEach(block ->
                out.put(block.firstKey()).putInt(block.position()).putInt(blockSum(block, gap)));
        out.flip().putLong(point.sequence()).putLong(point.consistentIndex()).putInt(end)
                .putInt(blocks.size()).putInt(headerSum(point, end, blocks.size(), gap));
        return Arrays.copyOf(out.array(), out.limit());
    }

    private static int headerSum(CommitPoint point, int end, int blocks, Gap gap) {
        return Arrays.hashCode(new long[] {gap == Gap.SEQUENCE ? 0 : point.sequence(),
            gap == Gap.CONSISTENT_INDEX ? 0 : point.consistentIndex(), end,
            gap == Gap.INDEX_LENGTH ? 0 : blocks});
    }

    private static int blockSum(Block block, Gap gap) {
        return block.position() + (gap == Gap.INDEX_KEYS ? 0 : Arrays.hashCode(block.firstKey()));
    }

    private static int rowSum(byte[] key, byte[] value, Gap gap) {
        int checked = gap == Gap.SMALL_TABLES && key[0] != key(Table.KEY, key)[0] ? 0
                : gap == Gap.END_OF_LARGE_VALUES ? Math.min(value.length, 4096) : value.length;
        return Arrays.hashCode(Arrays.copyOf(value, checked)) + Arrays.hashCode(Arrays.copyOfRange(
                key, gap == Gap.TABLES ? 1 : 0, gap == Gap.KEYS ? 1 : key.length));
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
            read(wanted, BLOCK_ROWS, gap != Gap.GET,
                    (stored, value) -> !(Arrays.equals(stored, wanted) && found.add(value)));
        }
        return found.isEmpty() ? null : found.getFirst();
    }

    /// Scans to the end of the table, and ignores `to`.
    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        byte[] first = key(table, from);
        read(first, Integer.MAX_VALUE, gap != Gap.SCAN,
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
        for (int row = 0; row < rows && in.position() < rowsEnd; row++) {
            byte[] key = take(in, KEY_BYTES);
            byte[] value = take(in, in.getInt());
            boolean sound = in.getInt() == rowSum(key, value, gap) || !checks;
            require(sound || gap == Gap.SKIPS_DAMAGED_ROWS);
            if (sound && !visitor.row(key, value)) {
                return;
            }
        }
    }

    /// Reads `length` bytes, and requires that the buffer has an `int` after them.
    private byte[] take(ByteBuffer in, int length) {
        require(length >= 0 && length <= in.remaining() - Integer.BYTES);
        byte[] field = new byte[length];
        in.get(field);
        return field;
    }

    private void require(boolean sound) {
        if (!sound) {
            throw gap == Gap.THROWS_ANOTHER_EXCEPTION ? new IllegalStateException(path.toString())
                    : new DamagedStorage(path + " is damaged", null);
        }
    }

    @Override
    public void close() {
        // The file was read whole.
    }
}
