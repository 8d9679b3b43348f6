package kv.store.wal;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;
import kv.store.file.StoreRefusal;

/// The readable content of a write-ahead log that may be damaged or missing.
///
/// @param metadata content of the metadata record; empty if none can be read
/// @param state the newest readable state record
/// @param lastPosition position of the newest readable entry, or of the newest snapshot after it
/// @param snapshots all readable snapshot records, oldest first
/// @param tail the part that continues from the requested position
/// @param damage each place that cannot be read, in order, with file and offset
/// @param endIntact whether the log's end is readable, so that nothing came after `lastPosition`
/// @param tornTail the incomplete write at the end of the log, which does not count as damage
public record SalvagedLog(Optional<ByteString> metadata, WalState state, WalPosition lastPosition,
        List<WalSnapshot> snapshots, Tail tail, List<String> damage, boolean endIntact,
        Optional<TornTail> tornTail) {

    /// The entries after a position, as far as they follow it without a gap.
    ///
    /// @param commitIndex the highest index that is known to be committed with these entries. A
    ///     later state record does not count, because unreadable entries may have replaced them
    /// @param complete whether the log is known to have no entries after these
    public record Tail(List<EncodedEntry> entries, long commitIndex, boolean complete) {

        public Tail {
            entries = List.copyOf(entries);
        }
    }

    public SalvagedLog {
        snapshots = List.copyOf(snapshots);
        damage = List.copyOf(damage);
    }

    /// Reads all segments, and continues behind each damaged place. Changes nothing.
    ///
    /// @param from position that the storage engine has applied
    public static SalvagedLog read(WalDirectory directory, WalPosition from) {
        return new LogSalvage(directory, Optional.of(from)).read();
    }

    /// Like [#read(WalDirectory, WalPosition)] without a position, so the tail is empty.
    public static SalvagedLog read(WalDirectory directory) {
        return new LogSalvage(directory, Optional.empty()).read();
    }

    /// Checks that neither kvd nor etcd writes to the log.
    ///
    /// @throws StoreRefusal if one does
    public static void requireUnused(WalDirectory directory) {
        List<SegmentName> segments = directory.segments();
        if (!segments.isEmpty()) {
            try (StoreFile tail = directory.open(segments.getLast(), OpenMode.READ)) {
                Wal.requireUnused(tail, tail.tryLockShared());
            }
        }
    }
}
