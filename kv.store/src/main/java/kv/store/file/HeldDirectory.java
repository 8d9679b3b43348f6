package kv.store.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import kv.store.file.FileAccess.PathAction;

/// An open directory. On Linux its files are reached through the alias `/proc/self/fd/N`, which
/// follows the directory wherever it is moved. Without an alias, each use first checks that the
/// path still names it. Any thread.
final class HeldDirectory implements AutoCloseable {

    private final Path path;
    private final Object fileKey;
    /// Also keeps the system from giving the key to a new directory. Null where a directory cannot
    /// be opened.
    private final FileChannel channel;
    private final PathAlias alias;
    /// The owner and the running actions. The last one closes the descriptor, because its number
    /// then goes to the next file that the process opens.
    private final AtomicInteger userCount = new AtomicInteger(1);
    private final AtomicBoolean closed = new AtomicBoolean();

    /// @param path the directory as the operator names it
    /// @param reached the path by which it is opened
    HeldDirectory(Path path, Path reached, Descriptors descriptors) throws IOException {
        this.path = path;
        fileKey = DiskFiles.fileKey(reached);
        channel = DiskFiles.isPosix(reached) ? FileChannel.open(reached) : null;
        alias = new PathAlias(path, findDescriptor(descriptors).orElse(path));
    }

    private Optional<Path> findDescriptor(Descriptors descriptors) {
        try {
            return descriptors.find(channel, fileKey);
        } catch (IOException unsupported) {
            return Optional.empty();
        }
    }

    /// Valid until the directory is closed.
    PathAlias alias() {
        return alias;
    }

    /// Runs an action on this directory or a path below it.
    <T> T withPath(Path file, PathAction<T> action) throws IOException {
        if (closed.get() || userCount.getAndUpdate(count -> count == 0 ? 0 : count + 1) == 0) {
            throw stopped(file);
        }
        try {
            if (alias.alias().equals(path) && isDisplaced()) {
                throw new FileSystemException(path.toString(), null, "was moved or deleted");
            }
            return action.run(alias.resolve(file));
        } catch (IOException failed) {
            throw (IOException) alias.hideIn(failed);
        } finally {
            release();
        }
    }

    static IOException stopped(Path file) {
        return new FileSystemException(file.toString(), null, "the member has stopped");
    }

    /// What has happened, if the path no longer names this directory.
    Optional<BrokenStore> findChange() {
        if (!isDisplaced()) {
            return Optional.empty();
        }
        String what = "no longer names the directory that this member has opened, which " + fate();
        // Checked last: the owner may delete the directory once it has closed it.
        return closed.get() ? Optional.empty() : Optional.of(BrokenStore.displaced(path, what));
    }

    private boolean isDisplaced() {
        try {
            return !Objects.equals(fileKey, DiskFiles.fileKey(path));
        } catch (IOException failed) {
            return failed instanceof NoSuchFileException;
        }
    }

    private String fate() {
        try {
            if (!alias.alias().equals(path)) {
                String now = Files.readSymbolicLink(alias.alias()).toString();
                return now.endsWith(" (deleted)") ? "was deleted" : "is now at " + now;
            }
        } catch (IOException unknown) {
            // Then no more is known than without an alias.
        }
        return "was moved or deleted";
    }

    boolean isClosed() {
        return closed.get();
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            release();
        }
    }

    private void release() {
        if (userCount.decrementAndGet() == 0) {
            DiskFiles.closeQuietly(channel);
        }
    }
}
