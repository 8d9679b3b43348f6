package kv.store.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.file.CheckedFile;
import kv.store.file.DiskFiles;
import kv.store.index.Hit;
import kv.store.index.IndexFormat;
import kv.store.index.KeyIndex;
import kv.store.memory.MemoryPlan;
import kv.store.schema.BigEndian;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedIndexTest {

    private static final int KEYS = 1_000;

    private final HeapEngine engine = new HeapEngine(HeapState.EMPTY);
    private CheckedFile file;

    /// Saves several leaves, with every kind of version.
    @BeforeEach
    void save(@TempDir Path directory) throws IOException {
        KeyIndex index = new KeyIndex();
        for (int main = 1; main <= 3 * KEYS; main++) {
            index.add(new Hit(BigEndian.of(main * 7L % KEYS), main, main % 2, main % 3,
                    main - main % 5, main % 4, main % 11, -main));
        }
        file = new CheckedFile(DiskFiles.INSTANCE, directory.resolve("index"));
        SavedIndex.write(file, new SavedIndexOrigin("m", 0, 0, 3 * KEYS, -1), engine,
                index::publish);
    }

    private SavedIndex read() throws IOException {
        return SavedIndex.read(file, engine, "m", MemoryPlan.ofProcess());
    }

    @Test
    void hasTheSameBytesAsLongAsTheFormatIsTheSame() throws IOException {
        assertEquals(List.of(5, -175_423_217),
                List.of(IndexFormat.VERSION, Arrays.hashCode(Files.readAllBytes(file.path()))),
                "raise IndexFormat.VERSION, so that earlier releases ignore the file");
    }

    @Test
    void isRefusedInAnUnknownFormat() throws IOException {
        assertEquals(3 * KEYS, read().revision());
        for (long unknown : List.of(IndexFormat.VERSION - 1, IndexFormat.VERSION + 1)) {
            setFormat(unknown);
            assertThrows(IOException.class, this::read);
        }
    }

    private void setFormat(long format) throws IOException {
        byte[] content = file.read(
                in -> in.readNBytes((int) Files.size(file.path()) - Integer.BYTES));
        BigEndian.put(content, 0, format);
        file.write(out -> out.write(content));
    }

    @Test
    void isRefusedIfABitFlipsOrItsEndIsMissing() throws IOException {
        byte[] whole = Files.readAllBytes(file.path());
        Random random = new Random(1);
        for (int round = 0; round < 100; round++) {
            byte[] flipped = whole.clone();
            flipped[random.nextInt(whole.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            assertRefused(flipped);
            assertRefused(Arrays.copyOf(whole, random.nextInt(whole.length)));
            assertRefused(new byte[round]);
        }
    }

    private void assertRefused(byte[] content) throws IOException {
        Files.write(file.path(), content);
        assertThrows(IOException.class, this::read);
    }
}
