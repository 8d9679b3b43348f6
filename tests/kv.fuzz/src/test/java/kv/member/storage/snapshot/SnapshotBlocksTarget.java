package kv.member.storage.snapshot;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.fuzz.rig.Bytes;
import kv.fuzz.rig.Target;
import net.jpountz.lz4.LZ4Factory;

/// A snapshot from a peer, or the rows of a block that has the right checksums. Only an
/// [IOException] may refuse it, and accepted rows must be encoded to the same block again.
public final class SnapshotBlocksTarget implements Target {

    private static final int ROWS = 1;
    private static final int MAX_BLOCK_BYTES = 1 << 20;
    private static final LZ4Factory LZ4 = LZ4Factory.fastestInstance();

    private record Row(Table table, byte[] key, byte[] value) {
    }

    /// Enough of a storage engine for the encoder, if all rows fit into one block.
    private record ListedRows(List<Row> rows) implements StorageReads {
        @Override
        public byte[] get(Table table, byte[] key) {
            throw new UnsupportedOperationException("the encoder only scans");
        }

        @Override
        public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
            rows.stream().filter(row -> row.table == table)
                    .forEach(row -> visitor.row(row.key, row.value));
        }
    }

    @Override
    public boolean accepts(byte[] input) {
        boolean onlyRows = (Bytes.mode(input) & ROWS) != 0;
        byte[] bytes = Bytes.afterMode(input);
        List<Row> rows = new ArrayList<>();
        var decoder = new RowDecoder(MAX_BLOCK_BYTES,
                (table, key, value) -> rows.add(new Row(table, key, value.toBytes())));
        try {
            decoder.write(ByteBuffer.wrap(onlyRows ? block(bytes) : bytes));
            decoder.finish();
        } catch (IOException refusal) {
            return false;
        }
        if (onlyRows) {
            assertArrayEquals(bytes, content(new RowEncoder(new ListedRows(rows)).next()));
        }
        return true;
    }

    private static byte[] block(byte[] rows) {
        byte[] compressed = LZ4.fastCompressor().compress(rows);
        var checksum = new CRC32C();
        checksum.update(rows);
        ByteBuffer header = ByteBuffer.allocate(RowEncoder.HEADER_BYTES)
                .putInt(rows.length).putInt(compressed.length).putInt((int) checksum.getValue());
        return Bytes.join(
                header.putInt(RowEncoder.headerChecksum(header.array())).array(), compressed);
    }

    private static byte[] content(byte[] block) {
        return LZ4.safeDecompressor().decompress(block, RowEncoder.HEADER_BYTES,
                block.length - RowEncoder.HEADER_BYTES, ByteBuffer.wrap(block).getInt());
    }

    @Override
    public List<byte[]> seeds() {
        byte[] block = new RowEncoder(new ListedRows(List.of(
                new Row(Table.LEASE, Bytes.of("a"), new byte[0]),
                new Row(Table.KEY, Bytes.of("a"), new byte[40]),
                new Row(Table.KEY, Bytes.of("b"), Bytes.of("value"))))).next();
        return List.of(Bytes.withMode(0, block), Bytes.withMode(ROWS, content(block)));
    }
}
