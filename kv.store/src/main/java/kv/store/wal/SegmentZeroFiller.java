package kv.store.wal;

import java.nio.ByteBuffer;
import kv.store.file.StoreFile;

/// Preallocates a log segment by writing zeros after its last record, as long as the batches are
/// small. Confined to the log's owner.
///
/// The sync of a batch that reaches a new block of a sparse file must also allocate the block and
/// record that in the file system. With zeros written ahead, one sync allocates the blocks for many
/// batches. For large batches, the zeros would only double the bytes written.
final class SegmentZeroFiller {

    private static final int WINDOW_BYTES = 256 << 10;

    /// A window of the file is filled with zeros only if the previous window took at least this
    /// many syncs.
    private static final int MIN_SYNCS_PER_WINDOW = 48;
    /// The size of each write of zeros. Linux may cache a larger write as one unit, and count all
    /// of it as written at each sync.
    private static final int PAGE_BYTES = 4 << 10;

    private long windowEndOffset;
    private int syncCount;

    /// Writes the next window of zeros if it is due. Called before each sync of the segment.
    ///
    /// @param offset the end of the records, which are all written
    void beforeSync(StoreFile segment, long offset, long segmentBytes) {
        syncCount++;
        if (offset <= windowEndOffset) {
            return;
        }
        windowEndOffset = Math.min(offset + Math.min(WINDOW_BYTES, segmentBytes / 4), segmentBytes);
        if (syncCount >= MIN_SYNCS_PER_WINDOW) {
            ByteBuffer zeros = ByteBuffer.allocate(PAGE_BYTES);
            for (long at = offset; at < windowEndOffset; at += PAGE_BYTES) {
                int length = (int) Math.min(PAGE_BYTES, windowEndOffset - at);
                segment.write(zeros.clear().limit(length), at);
            }
        }
        syncCount = 0;
    }
}
