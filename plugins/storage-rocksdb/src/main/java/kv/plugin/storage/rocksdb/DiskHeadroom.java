package kv.plugin.storage.rocksdb;

import java.nio.file.Path;
import java.util.function.LongSupplier;

/// Decides whether a compaction fits on the disk. A compaction deletes its old files only after the
/// new ones are written, and RocksDB rejects all writes after a write has failed. Any thread.
///
/// @param freeBytes returns the free bytes of the disk
record DiskHeadroom(FileSizeScale scale, LongSupplier freeBytes) {

    static DiskHeadroom of(Path directory) {
        return new DiskHeadroom(FileSizeScale.PRODUCTION, directory.toFile()::getUsableSpace);
    }

    /// The bytes that can be written while the member's log can still create a segment.
    long spareBytes() {
        return freeBytes.getAsLong() - scale.walSegmentBytes();
    }

    /// The free space that is missing for a step that cannot be smaller; 0 if it fits. Such a step
    /// may borrow from the space kept for the log, because the disk fills up without the step. It
    /// always leaves space for two flushes plus its own size, or for one log segment if that is
    /// less.
    long missingBytesFor(long bytes) {
        long needed = bytes + Math.min(scale.walSegmentBytes(), bytes + 2 * scale.fileBytes());
        return Math.max(0, needed - freeBytes.getAsLong());
    }
}
