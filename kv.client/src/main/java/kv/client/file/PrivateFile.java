package kv.client.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/// A new file with keys of the cluster. Only its owner can read it. It has a temporary name until
/// it is complete.
public final class PrivateFile {

    private static final FileAttribute<?> OWNER_ALONE = PosixFilePermissions.asFileAttribute(
            PosixFilePermissions.fromString("rw-------"));

    private PrivateFile() {
    }

    /// Writes the content of a file.
    ///
    /// @param <T> the result
    @FunctionalInterface
    public interface Content<T> {
        /// Writes everything. The file is synced afterwards.
        T write(FileChannel file) throws IOException;
    }

    /// Writes a file as [#replace] does, after [#requireRegular].
    public static <T> T write(Path target, Content<T> content) throws IOException {
        requireRegular(target);
        return replace(target, content);
    }

    /// Checks that a target is a regular file, or does not exist.
    ///
    /// @throws IOException if it is something else, such as a device, which a rename would replace
    public static void requireRegular(Path target) throws IOException {
        if (Files.exists(target) && !Files.isRegularFile(target)
                || target.startsWith("/dev/stdout")) {
            throw new FileSystemException(target.toString(), null, "not a regular file");
        }
    }

    /// Writes a file and then gives it its name, replacing whatever has that name. Content and name
    /// are synced, so the file survives a power failure.
    ///
    /// @return the result of `content`
    /// @throws IOException if the file cannot be written; no incomplete file is left
    static <T> T replace(Path target, Content<T> content) throws IOException {
        Path part = target.resolveSibling(target.getFileName() + ".part");
        try {
            Files.deleteIfExists(part);
            T result;
            try (FileChannel file = create(part)) {
                result = content.write(file);
                file.force(true);
            }
            Files.move(part, target, StandardCopyOption.REPLACE_EXISTING);
            syncDirectory(target.toAbsolutePath().getParent());
            return result;
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /// Creates an empty file.
    ///
    /// @throws IOException if it exists or cannot be created
    public static void createEmpty(Path file) throws IOException {
        create(file).close();
    }

    private static void syncDirectory(Path directory) throws IOException {
        if (isPosix(directory)) {
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static FileChannel create(Path part) throws IOException {
        FileAttribute<?>[] mode = isPosix(part) ? new FileAttribute<?>[] {OWNER_ALONE}
                : new FileAttribute<?>[0];
        return FileChannel.open(part,
                Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW), mode);
    }
}
