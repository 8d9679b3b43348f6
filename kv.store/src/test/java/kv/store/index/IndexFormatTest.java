package kv.store.index;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IndexFormatTest {

    /// Any other exception, or a lack of memory, would stop each start until the file is deleted.
    /// The first number is -1 as an integer and over 1 GiB as a varint; the second is nearly the
    /// largest integer.
    @ParameterizedTest
    @ValueSource(strings = {"ffffffff06", "7ffff000"})
    void readsOrRefusesAWrongNumberAtAnyOffset(String hex) throws IOException {
        byte[] number = HexFormat.of().parseHex(hex);
        byte[] saved = twoLeavesWithOldVersions();
        int refusals = 0;
        for (int at = 0; at + number.length <= saved.length; at++) {
            byte[] wrong = ByteBuffer.wrap(saved.clone()).put(at, number).array();
            try {
                read(wrong);
            } catch (IOException refusal) {
                refusals++;
            }
        }
        assertNotEquals(0, refusals);
    }

    @Test
    void refusesALeafWithoutKeys() throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.writeInt(0); // a leaf
        LeafPacker.empty().save(out);
        out.writeInt(0); // its live keys
        out.writeInt(-2); // the end
        assertThrows(IOException.class, () -> read(bytes.toByteArray()));
    }

    private static void read(byte[] saved) throws IOException {
        IndexFormat.read(new DataInputStream(new ByteArrayInputStream(saved)), -1);
    }

    /// Writes the leaves itself, because an index needs thousands of versions to get such leaves.
    private static byte[] twoLeavesWithOldVersions() throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        for (byte key = 1; key <= 2; key++) {
            var index = new KeyIndex();
            index.add(new Hit(new byte[] {key}, 2, 0, 1, 2, 0));
            out.writeInt(-1); // a leaf with old versions
            LeafAtRevision.of((Leaf) index.publish().root(), new byte[0], 2).save(out);
            OldVersions.NONE.withChunk(new byte[] {0, 1}, 0, 0, 2).save(out);
            out.writeInt(1); // its live keys
        }
        out.writeInt(-2); // the end
        read(bytes.toByteArray());
        return bytes.toByteArray();
    }
}
