package kv.store.file;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import kv.api.process.DurableFile;

/// An open file that is read and written by position. Confined to one thread, which must not be
/// interrupted: an interrupt would close the channel.
///
/// Every failure throws a [BrokenStore]. After a failed write or sync the content of the file is
/// unknown, and a retry may report success for pages that the kernel has already dropped.
public interface StoreFile extends AutoCloseable {

    /// The path of the file, for messages.
    Path path();

    /// Tells the file that it was renamed, so that messages have its new path.
    default void renamed(Path to) {
    }

    /// Reads from this offset until the buffer is full or the file ends.
    ///
    /// @return bytes read, 0 at or after the end of the file
    int read(ByteBuffer target, long offset);

    /// Writes the remaining bytes of the buffer at this offset and extends the file if needed. Not
    /// durable before [#sync()].
    void write(ByteBuffer source, long offset);

    /// Like [#write], for the next part of a large file. Syncs after every few megabytes, because a
    /// sync of the log may have to wait for that of another file.
    default void writePart(ByteBuffer source, long offset) {
        long end = offset + source.remaining();
        write(source, offset);
        if (end / DurableFile.MAX_UNSYNCED_BYTES > offset / DurableFile.MAX_UNSYNCED_BYTES) {
            sync();
        }
    }

    /// Size of the file in bytes.
    long sizeBytes();

    /// Truncates the file to this size if it is longer.
    void truncate(long sizeBytes);

    /// Extends the file to this size if it is shorter. The new bytes read as zeros and may not take
    /// space yet.
    void extend(long sizeBytes);

    /// Makes contents and size durable, but not times and permissions (fdatasync).
    void sync();

    /// Makes everything about the file durable (fsync).
    void syncAll();

    /// Locks the file until it is closed, against other processes and other instances in this one.
    ///
    /// @return false if it is already locked
    boolean tryLock();

    /// Like [#tryLock()], but other processes may hold such a lock too, and the file may be open
    /// for reading only.
    default boolean tryLockShared() {
        return tryLock();
    }

    /// Closes the file without syncing it.
    @Override
    void close();
}
