package kv.store.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import kv.api.pb.raftpb.ConfState;
import kv.api.pb.raftpb.Entry;
import kv.api.pb.raftpb.HardState;
import kv.api.pb.walpb.Record;
import kv.api.pb.walpb.Snapshot;
import kv.store.file.DiskFiles;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;
import kv.testing.ProtobufInputs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares the decoders of the log with the library. They refuse more on purpose, see
/// [RecordContents]. Whatever they accept must have the library's fields.
class RecordDecodersTest {

    private static final HexFormat HEX = HexFormat.of();

    private interface Decoder {
        Object decode(byte[] bytes) throws IOException;
    }

    private static void compare(Decoder own, Decoder library, String... valid) throws IOException {
        List<byte[]> messages = List.of(valid).stream().map(HEX::parseHex).toList();
        int accepted = 0;
        for (byte[] input : ProtobufInputs.variants(1, 5_000, messages)) {
            Object fields;
            try {
                fields = own.decode(input);
            } catch (IOException refused) {
                assertTrue(!messages.contains(input), HEX.formatHex(input));
                continue;
            }
            assertEquals(library.decode(input), fields, HEX.formatHex(input));
            accepted++;
        }
        assertTrue(accepted > 100, "accepted: " + accepted);
    }

    @Test
    void entries() throws IOException {
        compare(bytes -> RecordContents.entry(CodedInputStream.newInstance(bytes)), bytes -> {
            Entry entry = Entry.parseFrom(bytes);
            return EncodedEntry.of(entry.getIndex(), entry.getTerm(), entry.getType().getNumber(),
                    entry.getData().toByteArray());
        }, "10021803", "0801100218ac022203616263");
    }

    @Test
    void states() throws IOException {
        compare(bytes -> RecordContents.state(CodedInputStream.newInstance(bytes)), bytes -> {
            HardState state = HardState.parseFrom(bytes);
            return new WalState(state.getTerm(), state.getVote(), state.getCommit());
        }, "080210001803", "080510ffffffffffffffffff0118ac02");
    }

    @Test
    void snapshots() throws IOException {
        compare(bytes -> {
            WalSnapshot snapshot = RecordContents.snapshot(CodedInputStream.newInstance(bytes));
            return List.of(
                    snapshot.index(), snapshot.term(), ConfState.parseFrom(snapshot.confState()));
        }, bytes -> {
            Snapshot snapshot = Snapshot.parseFrom(bytes);
            return List.of(snapshot.getIndex(), snapshot.getTerm(), snapshot.getConfState());
        }, "08001000", "08ac0210051a020801");
    }

    @Test
    void records(@TempDir Path directory) throws IOException {
        Path path = Files.createFile(directory.resolve("segment"));
        var checksum = new RunningChecksum(0);
        checksum.update(new byte[] {7}, 0, 1);
        byte[] entry = Record.newBuilder().setType(Frame.ENTRY).setCrc(checksum.value())
                .setData(ByteString.copyFrom(new byte[] {7})).build().toByteArray();
        try (StoreFile file = DiskFiles.INSTANCE.open(path, OpenMode.WRITE)) {
            compare(bytes -> readRecord(file, bytes), bytes -> {
                Record record = Record.parseFrom(bytes);
                return List.of(record.getType(), record.getData());
            }, "08041000", HEX.formatHex(entry));
        }
    }

    private static Object readRecord(StoreFile file, byte[] record) throws IOException {
        file.write(ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN)
                .putLong(Frame.word(record.length)).put(record).clear(), 0);
        var reader = new SegmentReader(file, 0, new RunningChecksum(0));
        if (reader.next() != SegmentReader.Step.RECORD) {
            throw new IOException("refused");
        }
        return List.of((long) reader.type(), reader.copyOfContent());
    }
}
