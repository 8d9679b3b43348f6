package kv.store.wal;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;

/// The content of a log when it was opened.
///
/// @param metadata content of the metadata record, an encoded etcdserverpb.Metadata
/// @param state the last state record
/// @param entries entries after the requested position, in order; if an index occurs twice, the
///        later record is valid. Of those that are left on disk, only changes of membership
/// @param leftOnDisk of the first entries, which did not fit into memory: the first of each term,
///        and the last one
/// @param snapshots all snapshot records that were read, oldest first
/// @param earlier positions up to the requested one at which the term changes, starting with the
///        first entry that was read
/// @param last position of the newest entry, or of the newest snapshot if no entry follows it
/// @param torn the incomplete write at the end, which a repair removes, if there is one
public record WalContents(
        ByteString metadata,
        WalState state,
        List<EncodedEntry> entries,
        List<WalPosition> leftOnDisk,
        List<WalSnapshot> snapshots,
        List<WalPosition> earlier,
        WalPosition last,
        Optional<TornTail> torn) {

    public WalContents {
        entries = List.copyOf(entries);
        snapshots = List.copyOf(snapshots);
        earlier = List.copyOf(earlier);
        leftOnDisk = List.copyOf(leftOnDisk);
    }

    /// Index of the last entry that is left on disk; 0 if there is none.
    public long lastLeftOnDisk() {
        return leftOnDisk.isEmpty() ? 0 : leftOnDisk.getLast().index();
    }
}
