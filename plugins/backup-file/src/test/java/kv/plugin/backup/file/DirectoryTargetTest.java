package kv.plugin.backup.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import kv.api.spi.backup.BackupTarget;
import kv.tck.backup.BackupTargetContract;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class DirectoryTargetTest extends BackupTargetContract {

    @TempDir
    Path root;

    @Override
    protected BackupTarget open() {
        return new DirectoryProvider().open(root.toUri());
    }

    @Test
    void aMissingDirectoryIsAFailureAndIsNotCreated() throws IOException {
        BackupTarget target = open();
        Files.delete(root);
        for (Executable call : List.<Executable>of(() -> target.write("a/b", new byte[1]),
                () -> target.read("a"), () -> target.list(""), () -> target.delete("a"))) {
            assertTrue(assertThrows(IOException.class, call).getMessage().contains("mount"));
        }
        assertFalse(Files.exists(root));
    }

    @Test
    void onlyItsOwnerReadsAnObject() throws IOException {
        open().write("a", new byte[1]);
        assertEquals(PosixFilePermissions.fromString("rw-------"),
                Files.getPosixFilePermissions(root.resolve("a")));
    }

    @Test
    void leftoversOfCrashesAndEmptyFoldersAreRemoved() throws IOException {
        Path unfinished = Files.createDirectory(root.resolve(".unfinished"));
        Path old = Files.setLastModifiedTime(Files.createFile(unfinished.resolve("1")),
                FileTime.fromMillis(0));
        Path growing = Files.createFile(unfinished.resolve("2"));
        open().write("a/b/c", new byte[1]);
        open().delete("a/b/c");
        assertFalse(Files.exists(old));
        assertTrue(Files.exists(growing));
        assertFalse(Files.exists(root.resolve("a")));
    }

    @Test
    void namesStayInsideTheDirectory() {
        for (String name : List.of("../a", root + "/a", "a//b", "", ".unfinished/a")) {
            assertThrows(IOException.class, () -> open().write(name, new byte[1]), name);
        }
    }

    @Test
    void aRelativePathIsRefused() {
        for (String url : List.of("file://backups/kvd", "file:backups", "file:///a?b")) {
            assertThrows(IllegalArgumentException.class,
                    () -> new DirectoryProvider().open(URI.create(url)), url);
        }
    }
}
