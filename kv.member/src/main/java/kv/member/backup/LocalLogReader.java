package kv.member.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kv.member.backup.archive.LogFingerprint;
import kv.store.wal.EncodedEntry;

/// Reads this member's committed log entries as the backup stores them, with secrets removed by
/// [SecretScrubber]. Confined to the writer's loop.
final class LocalLogReader {

    /// The maximum size of one read from the log, because writes to the log wait during a read.
    private static final long SLICE_BYTES = 512 << 10;
    /// The heap that an entry needs besides its content.
    private static final int ENTRY_OVERHEAD_BYTES = 64;
    /// The maximum number of entries searched backwards for a command when computing a fingerprint.
    private static final int MAX_LOOK_BACK_ENTRIES = 256;

    private final BackupSource source;
    private final BackupJobRunner jobs;

    LocalLogReader(BackupSource source, BackupJobRunner jobs) {
        this.source = source;
        this.jobs = jobs;
    }

    /// Reads entries up to `last`, or until they take `maxBytes`; none if the first is gone.
    CompletableFuture<List<EncodedEntry>> read(long first, long last, long maxBytes) {
        return readInto(new ArrayList<>(), first, last, maxBytes);
    }

    private CompletableFuture<List<EncodedEntry>> readInto(
            List<EncodedEntry> read, long next, long last, long leftBytes) {
        if (next > last || leftBytes <= 0) {
            return completedFuture(read);
        }
        return jobs.completeOnLoop(
                source.readEntries(next, last + 1, Math.min(leftBytes, SLICE_BYTES)))
                .thenCompose(slice -> {
                    long bytes = 0;
                    for (EncodedEntry entry : slice) {
                        read.add(SecretScrubber.removeFrom(entry));
                        bytes += ENTRY_OVERHEAD_BYTES + entry.content().length;
                    }
                    return slice.isEmpty() ? completedFuture(read)
                            : readInto(read, next + slice.size(), last, leftBytes - bytes);
                });
    }

    /// Computes the fingerprint after an entry; [LogFingerprint#UNKNOWN] if the log is too short.
    CompletableFuture<Long> fingerprintAt(long index) {
        return lookBack(index, new ArrayList<>());
    }

    private CompletableFuture<Long> lookBack(long index, List<EncodedEntry> later) {
        if (index < 1 || later.size() == MAX_LOOK_BACK_ENTRIES) {
            return completedFuture(LogFingerprint.UNKNOWN);
        }
        return read(index, index, 1).thenCompose(found -> {
            later.addAll(0, found);
            return found.isEmpty() || LogFingerprint.restartsAt(found.getFirst())
                    ? completedFuture(LogFingerprint.after(LogFingerprint.UNKNOWN, later))
                    : lookBack(index - 1, later);
        });
    }
}
