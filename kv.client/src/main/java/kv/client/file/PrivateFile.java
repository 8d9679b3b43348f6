package kv.client.file;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import kv.api.process.DurableFile;

/// A new file with keys of the cluster. Only its owner can read it. It has a temporary name until
/// it is complete.
public final class PrivateFile {

    private PrivateFile() {
    }

    /// Creates or replaces a file durably, after [#requireRegular].
    public static <T> T write(Path target, DurableFile.Content<T> content) throws IOException {
        requireRegular(target);
        return DurableFile.write(target, DurableFile.PRIVATE, content);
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

    /// Creates an empty file.
    ///
    /// @throws IOException if it exists or cannot be created
    public static void createEmpty(Path file) throws IOException {
        Files.createFile(file, DurableFile.attributes(file, DurableFile.PRIVATE));
    }
}
