package kv.store.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SegmentZeroFillerTest {

    private static final int SEGMENT_BYTES = 2 << 20;

    @TempDir
    Path temp;

    /// Counts the batches that end in a part of the file that was never written.
    private int batchesInNewSpace(int batchBytes) throws IOException {
        int count = 0;
        SegmentZeroFiller zeros = new SegmentZeroFiller();
        try (StoreFile file = UnsyncedFiles.create().open(temp.resolve("f"), OpenMode.CREATE)) {
            for (long end = batchBytes; end < SEGMENT_BYTES; end += batchBytes) {
                count += end > file.sizeBytes() ? 1 : 0;
                file.extend(end);
                zeros.beforeSync(file, end, SEGMENT_BYTES);
            }
            assertTrue(file.sizeBytes() <= SEGMENT_BYTES);
        }
        return count;
    }

    @Test
    void fewSmallBatchesReachNewSpace() throws IOException {
        assertEquals(66 + 7, batchesInNewSpace(4000));
    }

    @Test
    void largeBatchesGetNoZeros() throws IOException {
        assertEquals(SEGMENT_BYTES / 8_000, batchesInNewSpace(8_000));
    }

    @Test
    void zerosReplaceNoRecord() {
        WalDirectory log = new WalDirectory(UnsyncedFiles.create(), temp.resolve("wal"), 32 << 10);
        byte[] content = new byte[99];
        Arrays.fill(content, (byte) 1);
        List<EncodedEntry> all = new ArrayList<>();
        Wal.create(log, ByteString.EMPTY).close();
        for (int start = 0; start < 4; start++) {
            try (Wal wal = Wal.open(log, WalPosition.START, 0).wal()) {
                for (int i = 0; i < 200; i++) {
                    all.add(EncodedEntry.of(all.size() + 1, 1, 0, content));
                    wal.append(List.of(all.getLast()), null);
                    wal.sync();
                }
            }
        }
        assertEquals(all, Wal.inspect(log, all.size(), entry -> true).entries());
    }
}
