package kv.store.schema;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParseException;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.pb.raftpb.HardState;
import kv.store.schema.KeyValueCodec.Fields;
import kv.store.schema.KeyValueCodec.Stamp;
import kv.testing.ProtobufInputs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the decoders of rows with the library.
class RowDecodersTest {

    private static final HexFormat HEX = HexFormat.of();
    private static final int VARIANTS = 20_000;
    private static final List<byte[]> PAIRS = List.of(pair("key", new Stamp(2, 3, 4, 5), "value"),
            pair("k", new Stamp(300, 1L << 40, 1, -1), "v".repeat(130)),
            pair("deleted", Stamp.TOMBSTONE, ""), pair("", Stamp.TOMBSTONE, ""));

    private static byte[] pair(String key, Stamp stamp, String value) {
        return KeyValueCodec.encode(
                key.getBytes(StandardCharsets.UTF_8), stamp, ByteString.copyFromUtf8(value));
    }

    private static <T> Optional<T> unlessRefused(Callable<T> decoder) throws Exception {
        try {
            return Optional.of(decoder.call());
        } catch (InvalidProtocolBufferException | UncheckedIOException refused) {
            return Optional.empty();
        }
    }

    private static KeyValue message(byte[] row, Fields fields) {
        Stamp stamp = fields.stamp();
        return KeyValue.newBuilder().setKey(ByteString.copyFrom(fields.key()))
                .setCreateRevision(stamp.createRevision()).setModRevision(stamp.modRevision())
                .setVersion(stamp.version()).setLease(stamp.lease())
                .setValue(ByteString.copyFrom(row, fields.valueOffset(), fields.valueSize()))
                .build();
    }

    @Test
    void aKeyValueIsReadAsByTheLibrary() throws Exception {
        int refused = 0;
        for (byte[] row : ProtobufInputs.variants(1, VARIANTS, PAIRS)) {
            byte[] padded = HEX.parseHex("ff" + HEX.formatHex(row) + "01");
            Optional<KeyValue> expected = unlessRefused(() -> KeyValue.parseFrom(row).toBuilder()
                    .setUnknownFields(KeyValue.getDefaultInstance().getUnknownFields()).build());
            assertEquals(expected,
                    unlessRefused(() -> message(padded, KeyValueCodec.read(padded, 1, row.length))),
                    () -> HEX.formatHex(row));
            refused += expected.isEmpty() ? 1 : 0;
        }
        assertTrue(refused > VARIANTS / 10 && refused < VARIANTS / 2, "refused: " + refused);
    }

    @Test
    void aNormalizedRowHasTheStoredFieldsAndBeginsWithItsKey() throws Exception {
        PAIRS.forEach(row -> assertSame(row, KeyValueCodec.normalize(row)));
        for (byte[] row : ProtobufInputs.variants(2, VARIANTS, PAIRS)) {
            Optional<KeyValue> stored =
                    unlessRefused(() -> message(row, KeyValueCodec.readStored(row, 0, row.length)));
            if (stored.isPresent()) {
                byte[] normal = KeyValueCodec.normalize(row);
                assertEquals(stored.get(), KeyValue.parseFrom(normal), HEX.formatHex(row));
                assertEquals(stored.get().getSerializedSize(), normal.length);
                assertEquals(stored.get().getKey().isEmpty(),
                        normal.length == 0 || normal[0] != 0x0a, HEX.formatHex(row));
            }
        }
    }

    /// The library's `HardState` has three numbers, like a lease.
    @Test
    void aLeaseIsReadAsByTheLibrary() throws Exception {
        for (byte[] row : ProtobufInputs.variants(3, VARIANTS, List.of(
                new LeaseRow(-7, 60, 0).encode(), new LeaseRow(1, 1L << 33, 200).encode()))) {
            assertEquals(unlessRefused(() -> HardState.parseFrom(row))
                            .map(read -> new LeaseRow(read.getTerm(), read.getVote(),
                                    read.getCommit())),
                    unlessRefused(() -> LeaseRow.decode(row)), () -> HEX.formatHex(row));
        }
    }

    @Test
    void storedRowsAreReadWhateverTheirWireTypes() {
        byte[] valid = HEX.parseHex("0a016b1002180320042a01763005");
        for (int type = 0; type < 8; type++) {
            byte[] row = valid.clone();
            for (int tag : new int[] {0, 3, 5, 7, 9, 12}) {
                row[tag] = (byte) (row[tag] & ~7 | type);
            }
            assertArrayEquals(valid, KeyValueCodec.normalize(row));
            assertEquals(new LeaseRow(7, 60, 0), LeaseRow.decodeStored(
                    new byte[] {(byte) (8 | type), 7, (byte) (16 | type), 60}));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{", "{\"id\":{}}", "{\"id\":\"x\"}", "{\"id\":[1,2]}",
        "{\"peerURLs\":1}", "{\"peerURLs\":[null]}", "{\"isLearner\":{}}", "{\"name\":[]}"})
    void jsonOfAnyWrongShapeIsRefusedInOneWay(String row) {
        assertThrows(JsonParseException.class,
                () -> MemberRow.decode(row.getBytes(StandardCharsets.UTF_8)));
    }
}
