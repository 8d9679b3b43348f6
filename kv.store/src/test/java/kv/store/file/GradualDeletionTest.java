package kv.store.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GradualDeletionTest {

    private static final int SIZE_BYTES = 2 * GradualDeletion.STEP_BYTES + 5;

    @TempDir
    Path temp;

    private Path file;

    @BeforeEach
    void create() throws IOException {
        file = Files.write(temp.resolve("file"), new byte[SIZE_BYTES]);
    }

    @Test
    void removesTheNameAtOnceAndFreesTheSpaceLater() throws IOException {
        List<Runnable> later = new ArrayList<>();
        try (FileChannel content = FileChannel.open(file)) {
            GradualDeletion.delete(file, later::add);
            assertFalse(Files.exists(file));
            assertEquals(SIZE_BYTES, content.size());

            later.forEach(Runnable::run);
            assertEquals(5, content.size());
        }
        GradualDeletion.delete(file, later::add);
        assertEquals(1, later.size());
    }

    @Test
    void shortensAReplacedFileAndNotItsSuccessor() throws IOException {
        Path next = Files.write(temp.resolve("next"), new byte[SIZE_BYTES]);
        try (FileChannel replaced = FileChannel.open(file)) {
            GradualDeletion.unlink(
                    file, () -> DiskFiles.INSTANCE.rename(next, file), Runnable::run);

            assertEquals(5, replaced.size());
            assertEquals(SIZE_BYTES, Files.size(file));
        }
    }

    @Test
    void keepsTheContentOfLinkedFiles() throws IOException {
        GradualDeletion.delete(Files.createSymbolicLink(temp.resolve("soft"), file), Runnable::run);
        GradualDeletion.delete(Files.createLink(temp.resolve("hard"), file), Runnable::run);

        assertEquals(List.of("file"), DiskFiles.INSTANCE.list(temp));
        assertEquals(SIZE_BYTES, Files.size(file));
    }
}
