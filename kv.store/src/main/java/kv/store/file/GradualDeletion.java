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

/// Deletes a large file without holding up the disk. A disk that discards freed blocks serves no
/// sync meanwhile, whichever thread has freed them. So the name is removed at once, and the open
/// file is then shortened in steps. If the process ends before that, the system frees the rest.
final class GradualDeletion implements Runnable {

    static final int STEP_BYTES = 2 << 20;

    private static final System.Logger LOG = System.getLogger(GradualDeletion.class.getName());
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Path path;
    private final FileChannel file;

    private GradualDeletion(Path path, FileChannel file) {
        this.path = path;
        this.file = file;
    }

    /// Takes the name away from a file.
    interface Unlinking {

        void run() throws IOException;
    }

    /// Deletes a file if it exists.
    ///
    /// @param beside frees its space
    static void delete(Path path, Executor beside) throws IOException {
        unlink(path, () -> Files.deleteIfExists(path), beside);
    }

    /// Like [#delete], for any way in which the file loses its name.
    static void unlink(Path path, Unlinking how, Executor beside) throws IOException {
        if (!mayShorten(path)) {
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
        beside.execute(new GradualDeletion(path, file));
    }

    /// The content of a file with another name, such as a segment that a takeover has kept for
    /// etcd, must stay.
    private static boolean mayShorten(Path path) throws IOException {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix")
                && Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS) && Files.isWritable(path)
                && Files.size(path) > STEP_BYTES
                && Files.getAttribute(path, "unix:nlink").equals(1);
    }

    @Override
    public void run() {
        try (file; FileChannel directory = FileChannel.open(path.toAbsolutePath().getParent())) {
            // Otherwise a power failure could bring the name back, with a part of the content.
            directory.force(true);
            for (long left = file.size() - STEP_BYTES; left > 0; left -= STEP_BYTES) {
                file.truncate(left);
                LockSupport.parkNanos(PAUSE_NS);
            }
        } catch (IOException failed) {
            LOG.log(System.Logger.Level.DEBUG, "freed the rest of " + path + " at once", failed);
        }
    }
}
