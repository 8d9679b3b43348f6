package kv.daemon;

import java.util.Optional;
import kv.api.process.ResourceShortage;
import kv.api.spi.storage.StorageException;
import kv.daemon.process.ThreadShortage;
import kv.member.cluster.RemovedMember;
import kv.member.config.RefusedStart;
import kv.store.file.BrokenStore;
import kv.store.range.InconsistentStore;

/// The exit codes of the process. 1 and 2 are the same as in etcd. Codes from 64 on give the reason
/// why a running member failed. After a signal, the process has no exit code, because the signal
/// terminates it ([kv.daemon.process.SignalExit]).
enum ExitCode {
    /// The process ended normally without a signal: the member was removed from its cluster, or the
    /// program only printed text.
    STOPPED(0),
    /// The server could not start: invalid values, an address in use, or an unusable directory.
    REFUSED(1),
    /// Invalid command line.
    BAD_COMMAND_LINE(2),
    /// A bug in kvd: unexpected exception or violated invariant.
    BROKEN_INVARIANT(64),
    /// The disk is full.
    DISK_FULL(65),
    /// A write failed for another reason.
    WRITE_FAILED(66),
    /// fsync failed; earlier writes may be lost.
    SYNC_FAILED(67),
    /// A read failed.
    READ_FAILED(68),
    /// A file could not be opened, created, renamed or deleted.
    FILE_NAME_FAILED(69),
    /// Stored data is corrupt.
    CORRUPT(70),
    /// The storage engine failed, and not for a [ResourceShortage].
    ENGINE_FAILED(71),
    /// A directory or the lock was moved, replaced or deleted under the member.
    DISPLACED(72),
    /// Memory or threads are exhausted. If it is the Java heap, the JVM of the image itself exits
    /// with this code, and none of our code runs.
    OUT_OF_MEMORY(ThreadShortage.EXIT_CODE);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    int number() {
        return number;
    }

    /// The exit code for an exception that ended one of the server's loops.
    static ExitCode of(Throwable broken) {
        return switch (broken) {
            case BrokenStore store -> of(store.reason());
            case InconsistentStore rows when rows.damage() -> CORRUPT;
            case StorageException engine -> ofShortage(engine).orElse(ENGINE_FAILED);
            case OutOfMemoryError memory -> OUT_OF_MEMORY;
            case RemovedMember removed -> STOPPED;
            case RefusedStart late -> REFUSED;
            default -> ofShortage(broken).orElse(BROKEN_INVARIANT);
        };
    }

    private static Optional<ExitCode> ofShortage(Throwable broken) {
        return ResourceShortage.in(broken).map(shortage -> switch (shortage) {
            case SPACE -> DISK_FULL;
            case FILES, RIGHTS -> FILE_NAME_FAILED;
            case MEMORY -> OUT_OF_MEMORY;
        });
    }

    private static ExitCode of(BrokenStore.Cause cause) {
        return switch (cause) {
            case DISK_FULL -> DISK_FULL;
            case WRITE_FAILED -> WRITE_FAILED;
            case SYNC_FAILED -> SYNC_FAILED;
            case READ_FAILED -> READ_FAILED;
            case NAME_FAILED -> FILE_NAME_FAILED;
            case CORRUPT -> CORRUPT;
            case DISPLACED -> DISPLACED;
        };
    }
}
