package kv.client.history;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;

/// The latest values of a key since it was created. Each value names the revision that wrote it.
/// The value before it is read at the revision before that. So this takes as many reads as it finds
/// values, however many changes other keys have. Deletions and values before them are not found;
/// [KeyHistory] finds them, but reads all changes of the cluster.
///
/// @param values the newest first
/// @param end why there are no more
public record KeyVersions(List<KeyValue> values, End end) {

    private static final long MAX_BYTES = 4L << 20;

    /// Why the list of values ends.
    public enum End {
        /// There are older values.
        LIMIT,
        /// The oldest value created the key. It may have existed and been deleted before.
        CREATION,
        /// Older values were removed by a compaction.
        COMPACTION
    }

    /// Reads the values.
    ///
    /// @param revision the revision at which to start; 0 for the current one
    /// @param most the maximum number of values. Large values end the list earlier
    /// @throws KvException if the server refuses
    public static KeyVersions read(KeySpace keys, ByteString key, long revision, int most) {
        List<KeyValue> values = new ArrayList<>();
        long next = revision;
        long bytes = 0;
        while (values.size() < most && bytes < MAX_BYTES) {
            Optional<RangeResponse> found = at(keys, key, next);
            if (found.isEmpty()) {
                return new KeyVersions(List.copyOf(values), End.COMPACTION);
            }
            if (found.get().getKvsCount() == 0) {
                return new KeyVersions(List.copyOf(values), End.CREATION);
            }
            KeyValue value = found.get().getKvs(0);
            values.add(value);
            bytes += value.getValue().size();
            if (value.getModRevision() == value.getCreateRevision()) {
                return new KeyVersions(List.copyOf(values), End.CREATION);
            }
            next = value.getModRevision() - 1;
        }
        return new KeyVersions(List.copyOf(values), End.LIMIT);
    }

    /// Reads the key at a revision; empty if the revision is compacted.
    public static Optional<RangeResponse> at(KeySpace keys, ByteString key, long revision) {
        try {
            return Optional.of(
                    keys.range(KeyRange.key(key).request().setRevision(revision).build()));
        } catch (KvException refusal) {
            if (refusal.code().equals(Optional.of(ErrorCode.COMPACTED))) {
                return Optional.empty();
            }
            throw refusal;
        }
    }
}
