package kv.store.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Deletes a large file without stalling the disk. While a disk discards freed blocks it serves no
/// sync, whichever thread has freed them. So the file is unlinked at once, and the open file is
/// then truncated in steps. If the process ends before that, the system frees the rest.
final class GradualDeletion implements Runnable {

    static final int STEP_BYTES = 2 << 20;

    private static final System.Logger LOG = System.getLogger(GradualDeletion.class.getName());
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Path path;
    private final FileChannel file;
    private final FileChannel directory;

    private GradualDeletion(Path path, FileChannel file) throws IOException {
        this.path = path;
        this.file = file;
        // Opened at once, because the path may lead elsewhere later.
        directory = FileChannel.open(path.toAbsolutePath().getParent());
    }

    /// An operation that unlinks a file, such as deleting it or renaming another file over it.
    interface Unlinking {

        void run() throws IOException;
    }

    /// Deletes a file if it exists.
    ///
    /// @param beside runs the truncation that frees the file's space
    static void delete(Path path, Executor beside) throws IOException {
        unlink(path, () -> Files.deleteIfExists(path), beside);
    }

    /// Like [#delete], but unlinks the file with the given operation.
    static void unlink(Path path, Unlinking how, Executor beside) throws IOException {
        if (!mayTruncate(path)) {
            how.run();
            return;
        }
        FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE);
        try {
            how.run();
        } catch (IOException failed) {
            file.close();
            throw failed;
        }
        try {
            beside.execute(new GradualDeletion(path, file));
        } catch (IOException noDirectory) {
            file.close(); // frees the space at once
        }
    }

    /// Whether the file is large and may be truncated. A file with another hard link, such as a
    /// segment that a takeover has kept for etcd, must keep its content.
    private static boolean mayTruncate(Path path) throws IOException {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix")
                && Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS) && Files.isWritable(path)
                && Files.size(path) > STEP_BYTES
                && Files.getAttribute(path, "unix:nlink").equals(1);
    }

    @Override
    public void run() {
        try (file; directory) {
            // Sync the unlink first, or a power failure could bring back a truncated file.
            directory.force(true);
            for (long left = file.size() - STEP_BYTES; left > 0; left -= STEP_BYTES) {
                file.truncate(left);
                LockSupport.parkNanos(PAUSE_NS);
            }
        } catch (IOException failed) {
            LOG.log(System.Logger.Level.DEBUG,
                    "freed the rest of " + path.getFileName() + " at once", failed);
        }
    }
}
