package kv.tck.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.StoredObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The conformance tests for a [BackupTarget]. A plugin's test extends this class, and implements
/// [#open()].
public abstract class BackupTargetContract {

    private BackupTarget target;

    /// Opens the target under test. All calls within one test must open the same location, which is
    /// empty at first.
    protected abstract BackupTarget open() throws IOException;

    /// An object size in bytes that exceeds the target's write buffer.
    protected int largeSize() {
        return 1 << 20;
    }

    @BeforeEach
    void openTarget() throws IOException {
        target = open();
    }

    @AfterEach
    void closeTarget() throws IOException {
        target.close();
    }

    @Test
    void anotherUserOfThePlaceReadsWhatWasWritten() throws IOException {
        List<Integer> sizes = List.of(0, 1, 70_000, largeSize());
        for (int size : sizes) {
            target.write("a/b/" + size, bytes(size));
        }
        try (BackupTarget other = open()) {
            for (int size : sizes) {
                assertArrayEquals(bytes(size), read(other, "a/b/" + size));
            }
            assertTrue(other.list("a/b/").stream().mapToLong(StoredObject::size).sum()
                    >= sizes.stream().mapToLong(size -> size).sum(), "the sizes");
        }
    }

    @Test
    void contentMayWritePiecesFlushAndClose() throws IOException {
        byte[] bytes = bytes(1000);
        target.write("pieces", out -> {
            try (out) {
                out.write(bytes[0]);
                out.flush();
                out.write(bytes, 1, 999);
            }
        });
        assertArrayEquals(bytes, read(target, "pieces"));
    }

    @Test
    void anObjectIsInvisibleUntilItIsWhole() throws IOException {
        target.write("a/late", out -> {
            out.write(bytes(largeSize()));
            out.close();
            assertEquals(List.of(), target.list(""));
            assertThrows(NoSuchFileException.class, () -> read(target, "a/late"));
        });
        assertEquals(List.of("a/late"), names(target.list("")));
    }

    @Test
    void failedContentStoresNothing() throws IOException {
        target.write("old", bytes(5));
        var failure = new IOException("the source has failed");
        assertSame(failure, assertThrows(IOException.class, () -> target.write("new", out -> {
            try (out) {
                out.write(bytes(largeSize()));
                throw failure;
            }
        })));
        assertThrows(IllegalStateException.class, () -> target.write("old", out -> {
            out.write(1);
            throw new IllegalStateException();
        }));
        assertEquals(List.of("old"), names(target.list("")));
        assertArrayEquals(bytes(5), read(target, "old"));
    }

    @Test
    void twoWritersOfANameLeaveOneWholeContent() throws IOException {
        target.write("twice", out -> {
            out.write(bytes(100_000));
            target.write("twice", bytes(7));
        });
        byte[] stored = read(target, "twice");
        assertTrue(Arrays.equals(stored, bytes(7)) || Arrays.equals(stored, bytes(100_000)));
    }

    @Test
    void listsAreInTheOrderOfWholeNames() throws IOException {
        List<String> all = List.of("A", "a/1/x", "a/10", "a/2", "a/2.1", "a0", "ab/1", "b");
        for (String name : all.reversed()) {
            target.write(name, bytes(1));
        }
        for (String prefix : List.of("", "a/", "a/1/", "c/d/")) {
            List<String> matching = all.stream().filter(name -> name.startsWith(prefix)).toList();
            for (int from = 0; from <= matching.size(); from++) {
                String after = from == 0 ? "" : matching.get(from - 1);
                assertEquals(matching.stream().skip(from).limit(5).toList(),
                        names(target.list(prefix, after, 5)),
                        "prefix " + prefix + ", after " + after);
            }
        }
        assertEquals(all, names(target.list("")));
    }

    @Test
    void aDeletedObjectIsMissing() throws IOException {
        target.write("a/b/1", bytes(1));
        target.write("a/2", bytes(2));
        target.delete("a/b/1");
        target.delete("a/b/1");
        target.delete("never/written");
        assertThrows(NoSuchFileException.class, () -> read(target, "a/b/1"));
        assertEquals(List.of("a/2"), names(target.list("")));
    }

    @Test
    void threadsWriteListAndDeleteAtOnce() throws Exception {
        List<Callable<Void>> users = new ArrayList<>();
        for (String user : List.of("a/b/x", "a/b/y", "a/b/z")) {
            users.add(() -> {
                for (int i = 0; i < 5; i++) {
                    target.write(user + i, bytes(i));
                    assertTrue(names(target.list("a/b/")).contains(user + i));
                    assertArrayEquals(bytes(i), read(target, user + i));
                    target.delete(user + i);
                }
                return null;
            });
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(users.size())) {
            for (Future<Void> result : threads.invokeAll(users)) {
                result.get();
            }
        }
        assertEquals(List.of(), target.list(""));
    }

    private static byte[] read(BackupTarget from, String name) throws IOException {
        try (InputStream in = from.read(name)) {
            return in.readAllBytes();
        }
    }

    private static List<String> names(List<StoredObject> objects) {
        return objects.stream().map(StoredObject::name).toList();
    }

    private static byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }
}
