package kv.api.process;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/// Writes files and folders that survive a power failure. A file has either its former or its whole
/// new content. Stateless.
///
/// A member's own state is written through `kv.store.file.FileAccess` instead, for which the
/// simulation passes its disk.
public final class DurableFile {

    /// The permissions of a file that only its owner can read.
    public static final String PRIVATE = "rw-------";
    /// The permissions of a file that all users can read.
    public static final String PUBLIC = "rw-r--r--";
    /// How much of a large file is written between two syncs. A sync of a member's log may have to
    /// wait for that of any other file on its disk.
    public static final int MAX_UNSYNCED_BYTES = 4 << 20;

    private DurableFile() {
    }

    /// Writes the content of a file.
    ///
    /// @param <T> the result
    @FunctionalInterface
    public interface Content<T> {

        /// Writes everything. The file is synced afterwards.
        T write(FileChannel file) throws IOException;
    }

    /// Creates or replaces a file with this text in UTF-8.
    public static void write(Path target, String permissions, String text) throws IOException {
        write(target, permissions, file -> {
            Channels.newOutputStream(file).write(text.getBytes(StandardCharsets.UTF_8));
            return text;
        });
    }

    /// Writes `NAME.part`, syncs it, renames it to the target, and syncs the folder.
    ///
    /// @param permissions such as `rw-------`; the umask may narrow them
    /// @return the result of `content`
    /// @throws IOException if the file cannot be written; no incomplete file is left
    public static <T> T write(Path target, String permissions, Content<T> content)
            throws IOException {
        Path part = target.resolveSibling(target.getFileName() + ".part");
        try {
            Files.deleteIfExists(part);
            T result;
            try (FileChannel file = FileChannel.open(part,
                    Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW),
                    attributes(part, permissions))) {
                result = content.write(file);
                file.force(true);
            }
            if (Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)) {
                Files.delete(target); // fails unless it is empty; a rename replaces no folder
            }
            Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
            syncName(target);
            return result;
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /// Returns a stream to a file that may get large. It syncs after each [#MAX_UNSYNCED_BYTES],
    /// and closing it leaves the file open.
    public static OutputStream syncingStream(FileChannel file) {
        OutputStream out = Channels.newOutputStream(file);
        return new OutputStream() {
            private long unsyncedBytes;

            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(bytes, offset, length);
                unsyncedBytes += length;
                if (unsyncedBytes >= MAX_UNSYNCED_BYTES) {
                    file.force(false);
                    unsyncedBytes = 0;
                }
            }
        };
    }

    /// Creates a folder and its missing parents, with access only for the owner.
    public static void createFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            createFolder(folder.toAbsolutePath().getParent());
            Files.createDirectories(folder, attributes(folder, "rwx------"));
            syncName(folder);
        }
    }

    /// The attributes for a new file with these permissions, if its file system has any.
    public static FileAttribute<?>[] attributes(Path path, String permissions) {
        if (!isPosix(path)) {
            return new FileAttribute<?>[0];
        }
        return new FileAttribute<?>[] {
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))};
    }

    /// Windows cannot open folders, and its file system journals names itself.
    private static void syncName(Path path) throws IOException {
        if (isPosix(path)) {
            try (FileChannel folder = FileChannel.open(path.toAbsolutePath().getParent())) {
                folder.force(true);
            }
        }
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
