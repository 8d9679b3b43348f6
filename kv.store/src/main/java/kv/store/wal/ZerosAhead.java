package kv.store.wal;

import java.nio.ByteBuffer;
import kv.store.file.StoreFile;

/// Writes zeros behind the last record of one segment while batches are small. Confined to the
/// log's owner.
///
/// The sync of a batch that reaches a new block of a sparse file must also allocate the block and
/// record that in the file system. With zeros ahead, one sync does this for many. Large batches
/// would only write everything twice.
final class ZerosAhead {

    private static final int STRETCH_BYTES = 256 << 10;

    /// A stretch gets zeros if the one before it took at least this many syncs.
    private static final int MANY_SYNCS = 48;
    /// Linux may cache a larger write as one unit, and count all of it as written at each sync.
    private static final int PAGE_BYTES = 4 << 10;

    private long stretchEnd;
    private int syncs;

    /// Called before each sync.
    ///
    /// @param offset the end of the records, which are all written
    void beforeSync(StoreFile segment, long offset, long segmentBytes) {
        syncs++;
        if (offset <= stretchEnd) {
            return;
        }
        stretchEnd = Math.min(offset + Math.min(STRETCH_BYTES, segmentBytes / 4), segmentBytes);
        if (syncs >= MANY_SYNCS) {
            ByteBuffer zeros = ByteBuffer.allocate(PAGE_BYTES);
            for (long at = offset; at < stretchEnd; at += PAGE_BYTES) {
                segment.write(zeros.clear().limit((int) Math.min(PAGE_BYTES, stretchEnd - at)), at);
            }
        }
        syncs = 0;
    }
}
