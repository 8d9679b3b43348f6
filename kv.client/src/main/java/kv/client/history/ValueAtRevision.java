package kv.client.history;

import com.google.protobuf.ByteString;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;

/// Reads the value that a key had at a revision. Stateless.
///
/// Users name a value by the revision that wrote it. A compaction makes that revision unreadable,
/// but keeps the value if the key still had it at the revision of the compaction.
public final class ValueAtRevision {

    private ValueAtRevision() {
    }

    /// Returns the value; empty if the key did not exist.
    ///
    /// @param revision 0 for the current one
    /// @throws KvException if a compaction has removed the value
    public static Optional<KeyValue> read(KeySpace keys, ByteString key, long revision) {
        Optional<RangeResponse> found = KeyVersions.at(keys, key, revision);
        if (found.isPresent()) {
            return found.get().getKvsList().stream().findFirst();
        }
        return Optional.of(keptByCompaction(keys, key, revision)
                .orElseThrow(() -> new KvException(ErrorCode.COMPACTED)));
    }

    /// Searches for the oldest readable revision by bisection, because a read does not report the
    /// compact revision.
    private static Optional<KeyValue> keptByCompaction(
            KeySpace keys, ByteString key, long revision) {
        RangeResponse oldest = keys.range(KeyRange.key(key).request().build());
        long compacted = revision;
        long readable = oldest.getHeader().getRevision();
        while (unchangedSince(revision, oldest).isEmpty() && readable - compacted > 1) {
            long middle = compacted + (readable - compacted) / 2;
            Optional<RangeResponse> found = KeyVersions.at(keys, key, middle);
            if (found.isPresent()) {
                oldest = found.get();
                readable = middle;
            } else {
                compacted = middle;
            }
        }
        return unchangedSince(revision, oldest);
    }

    private static Optional<KeyValue> unchangedSince(long revision, RangeResponse found) {
        return found.getKvsList().stream()
                .filter(pair -> pair.getModRevision() <= revision).findFirst();
    }
}
