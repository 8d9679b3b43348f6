package kv.store.wal;

import com.google.protobuf.ByteString;
import java.util.List;
import kv.store.file.StoreFile;

/// Reads a log that may have been copied while its member was running. The log ends at the first
/// unreadable record of its last segment, because a write in progress looks like damage. Nothing is
/// changed or locked, and no entry is kept in memory. One thread at a time.
public final class CopiedLog {

    private final WalDirectory directory;
    private final SegmentName lastSegment;
    private final LogScan scan;

    /// Checks the segments that have the entries from `fromIndex` on, as far as the log has them.
    ///
    /// @throws kv.store.file.StoreRefusal if there is no log, or if a segment before the last one
    ///     is missing or damaged
    public CopiedLog(WalDirectory directory, long fromIndex) {
        this.directory = directory;
        long oldestIndex =
                directory.segments().stream().mapToLong(SegmentName::firstIndex).min().orElse(0);
        List<SegmentName> segments =
                directory.segmentsAfter(new WalPosition(Math.max(fromIndex, oldestIndex), 0));
        lastSegment = segments.getLast();
        scan = new LogScan(directory, new WalPosition(Long.MAX_VALUE, 0));
        scan.read(segments);
    }

    /// The content of the metadata record, an encoded etcdserverpb.Metadata.
    public ByteString metadata() {
        return scan.metadata();
    }

    /// The index from which the entries follow each other without a gap up to [#lastIndex()].
    public long firstIndex() {
        return scan.earlier().isEmpty() ? lastIndex() + 1 : scan.earlier().getFirst().index();
    }

    /// The index of the last readable entry, which need not be committed.
    public long lastIndex() {
        return scan.last().index();
    }

    /// Reads at least one entry, from `fromIndex` up to and including `toIndex`. Both must be in
    /// the log.
    ///
    /// @param maxBytes limits the total size of the entries' data
    public List<EncodedEntry> read(long fromIndex, long toIndex, long maxBytes) {
        try (StoreFile tail = directory.reopen(lastSegment)) {
            return new EntryReader(directory, scan.offsets(), lastSegment, tail)
                    .read(fromIndex, toIndex + 1, maxBytes);
        }
    }
}
