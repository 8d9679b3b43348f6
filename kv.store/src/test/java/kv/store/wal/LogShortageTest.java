package kv.store.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kv.store.file.BrokenStore;
import kv.store.file.DiskFiles;
import kv.store.file.FileAccess;
import kv.store.file.StoreFile;
import kv.store.file.StoreRefusal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An intact log of several segments, whose files cannot be opened or written.
class LogShortageTest {

    @TempDir
    Path temp;
    private WalDirectory directory;
    private Wal wal;
    private StoreFile newest;
    private boolean noDescriptors;

    @BeforeEach
    void write() {
        FileAccess files = (FileAccess) Proxy.newProxyInstance(FileAccess.class.getClassLoader(),
                new Class<?>[] {FileAccess.class}, (proxy, method, arguments) -> {
                    if (noDescriptors && method.getName().equals("open")) {
                        throw new FileSystemException("a.wal", null, "Too many open files");
                    }
                    Object result = method.invoke(DiskFiles.INSTANCE, arguments);
                    newest = result instanceof StoreFile file ? file : newest;
                    return result;
                });
        directory = new WalDirectory(files, temp.resolve("wal"), 4 << 10);
        wal = Wal.create(directory, ByteString.copyFromUtf8("ids"));
        for (int index = 1; index <= 2; index++) {
            append(index);
        }
    }

    private void append(long index) {
        wal.append(List.of(EncodedEntry.of(index, 1, 0, new byte[5000])), new WalState(1, 0, 0));
        wal.sync();
    }

    @AfterEach
    void close() {
        wal.close();
    }

    @Test
    void aFailedWriteNamesTheSegmentAndNotItsTemporaryFile() throws IOException {
        newest.close();
        BrokenStore failure = assertThrows(BrokenStore.class, () -> append(3));
        assertEquals(directory.segmentFiles().getLast(), failure.file());
        assertTrue(Files.size(failure.file()) > 0);
    }

    @Test
    void theToolsDoNotGiveUpEntriesForLackOfDescriptors() {
        noDescriptors = true;
        StoreRefusal refusal = assertThrows(StoreRefusal.class, () -> SalvagedLog.read(directory));
        assertTrue(refusal.nextStep().contains("ulimit -n"), refusal.nextStep());
    }

    @Test
    void theVerificationFindsNoDamageForLackOfDescriptors() {
        noDescriptors = true;
        var check = new SegmentScrubber(directory);
        assertTrue(check.step(1 << 20));
        assertEquals(Optional.empty(), check.damage());
    }
}
