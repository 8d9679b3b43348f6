package kv.store.wal;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;

/// The content of a log when it was opened.
///
/// @param metadata content of the metadata record, an encoded etcdserverpb.Metadata
/// @param state the last state record
/// @param entries entries after the requested position, in order and without gaps; if an index
///        occurs twice, the later record is valid
/// @param snapshots all snapshot records that were read, oldest first
/// @param earlier positions up to the requested one at which the term changes, starting with the
///        first entry that was read
/// @param last position of the newest entry, or of the newest snapshot if no entry follows it
/// @param torn the incomplete write at the end, which a repair removes, if there is one
public record WalContents(
        ByteString metadata,
        WalState state,
        List<EncodedEntry> entries,
        List<WalSnapshot> snapshots,
        List<WalPosition> earlier,
        WalPosition last,
        Optional<TornTail> torn) {

    public WalContents {
        entries = List.copyOf(entries);
        snapshots = List.copyOf(snapshots);
        earlier = List.copyOf(earlier);
    }
}
