package kv.store.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import kv.api.process.ResourceShortage;

/// A disk failure in a running server. The process must stop before it acknowledges anything else.
/// The operation must not be retried: after a failed fsync the kernel may have dropped the dirty
/// pages, and a second fsync would report success although the data is lost.
public final class BrokenStore extends Error {

    private static final long serialVersionUID = 1L;

    /// The kind of failure, which determines the exit code.
    public enum Cause {
        /// A write failed because the disk or the disk quota is full.
        DISK_FULL,
        /// A write failed for another reason.
        WRITE_FAILED,
        /// fsync, fdatasync or the sync of a directory failed.
        SYNC_FAILED,
        /// A read failed.
        READ_FAILED,
        /// A file could not be created, renamed or deleted.
        NAME_FAILED,
        /// The data read is not the data that was written.
        CORRUPT,
        /// A directory or the lock was moved, replaced or deleted under the member.
        DISPLACED
    }

    /// Value of [#offset()] if the failure has no position.
    public static final long NO_OFFSET = -1;

    private final Cause reason;
    private final transient Path file;
    private final long offset;
    private final String nextStep;

    private BrokenStore(
            Cause reason, Path file, long offset, String what, String nextStep, Throwable cause) {
        super(what + " Next: " + nextStep, cause);
        this.reason = reason;
        this.file = file;
        this.offset = offset;
        this.nextStep = nextStep;
    }

    /// Creates the error for a failed write of `sizeBytes` at `offset`. Distinguishes a full disk
    /// from other causes.
    ///
    /// @param freeBytes [Long#MAX_VALUE] if it is not known
    public static BrokenStore writing(
            Path file, long offset, long sizeBytes, long freeBytes, IOException cause) {
        if (isFull(cause) || freeBytes < sizeBytes) {
            String what = String.format(Locale.ROOT,
                    "No space to write %,d bytes at offset %,d of %s", sizeBytes, offset, file)
                    + (freeBytes == Long.MAX_VALUE ? "."
                            : String.format(Locale.ROOT, " (%,d bytes free).", freeBytes));
            return new BrokenStore(Cause.DISK_FULL, file, offset, what,
                    "free space or inodes on that file system (see df and df -i), then start the"
                            + " server again; no acknowledged data is lost.", cause);
        }
        return new BrokenStore(Cause.WRITE_FAILED, file, offset,
                "Writing " + sizeBytes + " bytes at offset " + offset + " of " + file + " failed: "
                        + cause.getMessage() + ".", CHECK_DISK, cause);
    }

    /// Creates the error for a failed sync of a file or directory.
    public static BrokenStore syncing(Path file, IOException cause) {
        return new BrokenStore(isFull(cause) ? Cause.DISK_FULL : Cause.SYNC_FAILED, file, NO_OFFSET,
                "fsync of " + file + " failed: " + cause.getMessage() + ".", CHECK_DISK, cause);
    }

    /// Creates the error for a failed read.
    public static BrokenStore reading(Path file, long offset, IOException cause) {
        return new BrokenStore(Cause.READ_FAILED, file, offset,
                "Reading " + file + " at offset " + offset + " failed: " + cause.getMessage() + ".",
                CHECK_DISK, cause);
    }

    /// Creates the error for a file that could not be created, opened, renamed or deleted while the
    /// server was running.
    public static BrokenStore naming(Path file, IOException cause) {
        return new BrokenStore(isFull(cause) ? Cause.DISK_FULL : Cause.NAME_FAILED, file, NO_OFFSET,
                "Creating, opening or renaming " + file + " failed: " + cause.getMessage() + ".",
                ResourceShortage.in(cause).map(ResourceShortage::nextStep).orElse(
                        "check space, permissions and the kernel log, then start again."),
                cause);
    }

    /// Creates the error for data that has changed since it was written, or since it was verified
    /// at start.
    public static BrokenStore corrupt(Path file, long offset, String problem) {
        return new BrokenStore(Cause.CORRUPT, file, offset,
                file + " is damaged at offset " + offset + ": " + problem + ".",
                "check the disk and the kernel log, and " + RecoveryAdvice.FOR_DAMAGE, null);
    }

    /// Creates the error for a directory or lock file that was taken from a running member.
    public static BrokenStore displaced(Path path, String what) {
        return new BrokenStore(Cause.DISPLACED, path, NO_OFFSET, path + " " + what + ".",
                "check that the data directory and the log are the ones that you want, and that no"
                        + " other server uses them, then start again.", null);
    }

    private static final String CHECK_DISK =
            "check the disk and the kernel log before the server is started again.";

    /// The kind of failure.
    public Cause reason() {
        return reason;
    }

    /// The file or directory concerned; null only in a deserialized copy of the exception.
    public Path file() {
        return file;
    }

    /// Position of the failure in the file, or [#NO_OFFSET].
    public long offset() {
        return offset;
    }

    /// A safe next step for the operator.
    public String nextStep() {
        return nextStep;
    }

    /// Whether a write failed because the disk is full.
    private static boolean isFull(IOException cause) {
        return ResourceShortage.in(cause).equals(Optional.of(ResourceShortage.SPACE));
    }
}
