package kv.store.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import kv.store.file.FileAccess.OpenMode;

/// The file `lock` of a data directory. It exists only while it is held, and after a crash, because
/// etcd's tools restore only into an empty directory. It is deleted while it is locked, so whoever
/// gets the lock checks that the file still has its name.
///
/// A process loses a POSIX lock when it closes *any* descriptor of the file, as a program does that
/// copies the files of its embedded member. Three things make up for that:
///
/// - A second start in the same JVM is refused before it opens the file.
/// - A start is refused while the process that the file names has it open ([LockHolder]).
/// - The holder renews the lock, for those who cannot see that process or do not look for it.
final class LockFile implements DirectoryLock {

    static final String NAME = "lock";

    /// The file is locked in two ranges that meet here. Java must release a range before it locks
    /// it again, and the first one keeps others out while the second is renewed.
    private static final long RENEWED_OFFSET = 1 << 20;
    private static final int MAX_ATTEMPTS = 10;

    private final FileAccess files;
    private final Path root;
    private final Path path;
    private final boolean shared;
    private FileChannel directory;
    private FileChannel channel;
    private Object fileKey;
    /// Null unless the file is locked.
    private FileLock renewedRange;

    private LockFile(FileAccess files, Path root, boolean shared) {
        this.files = files;
        this.root = root;
        this.path = root.resolve(NAME);
        this.shared = shared;
    }

    /// Locks a directory, and writes the pid unless the lock is shared.
    ///
    /// @throws StoreRefusal if the directory is in use
    static LockFile acquire(FileAccess files, Path root, boolean shared) throws IOException {
        var lock = new LockFile(files, root, shared);
        try {
            lock.excludeThisJvm();
            lock.excludeOtherProcesses();
            if (!shared) {
                lock.writePid();
            }
            return lock;
        } catch (IOException | RuntimeException | Error failed) {
            lock.close();
            throw failed;
        }
    }

    /// The JVM has one table of file locks for all class loaders, and lets no two overlap. So a
    /// shared lock on the directory, which stops no other process, is exclusive in this one.
    private void excludeThisJvm() {
        try {
            directory = files.withPath(root, FileChannel::open);
            directory.tryLock(0, Long.MAX_VALUE, true);
        } catch (OverlappingFileLockException held) {
            throw inUse(LockHolder.self());
        } catch (IOException unsupported) {
            // Windows opens no directory, but it does not lose locks either.
        }
    }

    private void excludeOtherProcesses() throws IOException {
        for (int attempt = 1; renewedRange == null; attempt++) {
            try {
                lockNamedFile();
            } catch (NoSuchFileException deletedByItsHolder) {
                DiskFiles.closeQuietly(channel);
                if (attempt == MAX_ATTEMPTS) {
                    throw deletedByItsHolder;
                }
            }
        }
    }

    private void lockNamedFile() throws IOException {
        fileKey = files.withPath(path, LockFile::createIfMissing);
        LockHolder holder = files.withPath(path, LockHolder::read);
        if (holder.hasOpen(fileKey)) {
            throw inUse(holder);
        }
        channel = files.withPath(path, file -> FileChannel.open(
                file, shared ? StandardOpenOption.READ : StandardOpenOption.WRITE));
        FileLock second = tryLock(0) == null ? null : tryLock(RENEWED_OFFSET);
        if (second == null) {
            throw inUse(holder);
        }
        requireSameFile();
        renewedRange = second;
    }

    /// @return the key of the file
    private static Object createIfMissing(Path file) throws IOException {
        try {
            DiskFiles.INSTANCE.open(file, OpenMode.CREATE_NEW).close();
            giveToMembersOwner(file);
        } catch (FileAlreadyExistsException exists) {
            // It is held, or left by a crash or an earlier release.
        }
        return DiskFiles.fileKey(file);
    }

    /// If root runs a tool and it is killed, the server must be able to open what is left.
    private static void giveToMembersOwner(Path file) {
        Path member = file.resolveSibling("member");
        try {
            Object owner = Files.getAttribute(
                    Files.exists(member) ? member : file.getParent(), "unix:uid");
            Files.setAttribute(file, "unix:uid", owner, LinkOption.NOFOLLOW_LINKS);
        } catch (IOException | UnsupportedOperationException notPermitted) {
            // Only root can give a file away.
        }
    }

    private FileLock tryLock(long offset) throws IOException {
        try {
            return channel.tryLock(offset, RENEWED_OFFSET, shared);
        } catch (OverlappingFileLockException heldInThisJvm) {
            return null;
        }
    }

    private void requireSameFile() throws IOException {
        if (!Objects.equals(fileKey, files.withPath(path, DiskFiles::fileKey))) {
            throw new NoSuchFileException(path.toString(), null, "its lock file was replaced");
        }
    }

    private void writePid() {
        var file = new ChannelFile(path, channel);
        file.truncate(0);
        file.write(StandardCharsets.US_ASCII.encode(LockHolder.self().pid() + "\n"), 0);
    }

    private StoreRefusal inUse(LockHolder holder) {
        return new StoreRefusal(root, "is used by another process (" + holder.describe() + ")",
                "stop that process, or use another --data-dir.");
    }

    @Override
    public synchronized boolean renew() {
        try {
            return lockAgain();
        } catch (NoSuchFileException deleted) {
            return false;
        } catch (IOException unknown) {
            return true; // no sign of another process, and the next renewal tries again
        }
    }

    private boolean lockAgain() throws IOException {
        if (renewedRange != null) {
            renewedRange.release();
            renewedRange = tryLock(RENEWED_OFFSET);
            requireSameFile();
        }
        return renewedRange != null;
    }

    @Override
    public synchronized void close() {
        try {
            if (shared ? lockAsLastReader() : lockAgain()) {
                files.withPath(path, Files::deleteIfExists);
            }
        } catch (IOException failed) {
            // The file is another one's by now, or it stays and stops no start.
        } finally {
            renewedRange = null;
            DiskFiles.closeQuietly(channel);
            DiskFiles.closeQuietly(directory);
        }
    }

    /// Exchanges the shared lock for an exclusive one. A file with a pid is not the readers' own.
    private boolean lockAsLastReader() throws IOException {
        if (renewedRange == null || channel.size() > 0) {
            return false;
        }
        channel.close();
        channel = files.withPath(path, file -> FileChannel.open(file, StandardOpenOption.WRITE));
        boolean locked = channel.tryLock() != null;
        requireSameFile();
        return locked;
    }
}
