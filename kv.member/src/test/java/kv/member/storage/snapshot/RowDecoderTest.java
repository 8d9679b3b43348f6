package kv.member.storage.snapshot;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.bolt.EngineLoader;
import kv.store.bolt.EngineLoader.Row;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowDecoderTest {

    private static final int MAX_BLOCK_BYTES = 4 * RowEncoder.BLOCK_BYTES;

    private final List<Row> sent = new ArrayList<>();
    private final List<Row> received = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {7, 100_000, Integer.MAX_VALUE})
    void returnsTheRowsOfAllTablesFromPiecesOfAnySize(int pieceBytes) throws IOException {
        assertEquals(Table.values().length, EngineLoader.ORDER.stream().distinct().count());
        for (Table table : EngineLoader.ORDER) {
            add(table, 0, 15_000, table == Table.LEASE ? RowEncoder.BLOCK_BYTES : 1);
        }
        add(Table.KEY, 2 * RowEncoder.BLOCK_BYTES, 3, RowEncoder.BLOCK_BYTES);
        byte[] bytes = joined(blocks());
        assertTrue(bytes.length < RowEncoder.BLOCK_BYTES, "compressed");
        decode(bytes, pieceBytes);
        assertEquals(sent.size(), received.size());
        for (int i = 0; i < sent.size(); i++) {
            assertEquals(sent.get(i).table(), received.get(i).table());
            assertArrayEquals(sent.get(i).key(), received.get(i).key());
            assertArrayEquals(sent.get(i).value(), received.get(i).value());
        }
    }

    /// Members of different releases exchange these bytes.
    @Test
    void readsTheRecordedFormat() throws IOException {
        decode(HexFormat.of().parseHex(
                "0000000d0000000e8c763e38bab9c3c5d00900000001000000026b7677ff"), MAX_BLOCK_BYTES);
        assertEquals(Table.KEY, received.getFirst().table());
        assertArrayEquals(new byte[] {'k'}, received.getFirst().key());
        assertArrayEquals(new byte[] {'v', 'w'}, received.getFirst().value());
    }

    @Test
    void refusesEveryCutAndEveryChangedByteBeforeItPassesARow() {
        // With more rows, a changed offset of LZ4 may refer to equal bytes, and do no harm.
        add(Table.KEY, 100);
        byte[] sound = joined(blocks());
        for (int i = 0; i < sound.length; i++) {
            assertRefused(Arrays.copyOf(sound, i), "the end is missing");
            byte[] changed = sound.clone();
            changed[i] ^= (byte) 0x80;
            assertRefused(changed, "damaged at offset 0");
        }
        assertEquals(List.of(), received);
        assertRefused(Arrays.copyOf(sound, sound.length + 1), "bytes after the end");
    }

    @Test
    void refusesAStreamThatLacksABlock() {
        add(Table.KEY, RowEncoder.BLOCK_BYTES, RowEncoder.BLOCK_BYTES, 1);
        List<byte[]> blocks = blocks();
        assertRefused(joined(blocks.subList(0, 2)), "the end is missing");
        assertRefused(joined(List.of(blocks.get(0), blocks.get(2))), "wrong checksum");
    }

    @Test
    void refusesRowsOutOfOrder() {
        add(Table.KEY, 1, 1);
        Collections.reverse(sent);
        assertRefused(joined(blocks()), "not greater");
    }

    @Test
    void refusesABlockThatExceedsItsMemoryByItsHeader() {
        add(Table.KEY, MAX_BLOCK_BYTES);
        assertRefused(Arrays.copyOf(joined(blocks()), RowEncoder.HEADER_BYTES), "has memory for");
    }

    private void assertRefused(byte[] bytes, String reason) {
        String said =
                assertThrows(IOException.class, () -> decode(bytes, MAX_BLOCK_BYTES)).getMessage();
        assertTrue(said.contains(reason), said);
    }

    /// Adds rows with values of these sizes. A fifth of each value is random, and the rest zeros.
    private void add(Table table, int... sizes) {
        for (int size : sizes) {
            byte[] random = new byte[size / 5];
            new SplittableRandom(sent.size()).nextBytes(random);
            sent.add(new Row(table, new byte[] {(byte) sent.size()}, Arrays.copyOf(random, size)));
        }
    }

    private List<byte[]> blocks() {
        List<byte[]> blocks = new ArrayList<>();
        new RowEncoder(new ListedRows(sent)).forEachRemaining(blocks::add);
        return blocks;
    }

    private static byte[] joined(List<byte[]> blocks) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        blocks.forEach(all::writeBytes);
        return all.toByteArray();
    }

    private void decode(byte[] bytes, int pieceBytes) throws IOException {
        RowDecoder decoder = new RowDecoder(MAX_BLOCK_BYTES,
                (table, key, value) -> received.add(new Row(table, key, value.toBytes())));
        for (int at = 0; at < bytes.length; at += pieceBytes) {
            decoder.write(ByteBuffer.wrap(bytes, at, Math.min(pieceBytes, bytes.length - at)));
        }
        decoder.finish();
    }

    private record ListedRows(List<Row> rows) implements StorageReads {

        @Override
        public byte[] get(Table table, byte[] key) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
            for (Row row : rows) {
                if (row.table() == table && Arrays.compareUnsigned(row.key(), from) >= 0
                        && !visitor.row(row.key(), row.value())) {
                    return;
                }
            }
        }
    }
}
