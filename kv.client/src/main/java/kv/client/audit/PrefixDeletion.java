package kv.client.audit;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;
import kv.client.leases.LockKeys;

/// A recent deletion of a prefix that can still be undone.
///
/// @param entry the audit record of the deletion
/// @param missingKeyCount how many fewer keys the prefix has now than before
public record PrefixDeletion(AuditEntry entry, long missingKeyCount) {

    private static final Duration MAX_AGE = Duration.ofHours(1);
    /// Smaller deletions are ignored, because applications delete small prefixes all the time.
    private static final int MIN_KEY_COUNT = 10;
    /// Maximum number of deletions that are checked for missing keys. Each costs two reads.
    private static final int MAX_CANDIDATES = 3;
    private static final int SAMPLE_KEY_COUNT = 1_000;

    /// Finds the largest recent deletion whose keys have not all been restored.
    ///
    /// @throws KvException if the server refuses to count the keys
    public static Optional<PrefixDeletion> find(AuditTrail trail, KeySpace keys, Instant now) {
        return trail.entries().stream()
                .filter(entry -> entry.keyCount() >= MIN_KEY_COUNT && namesAPrefix(entry)
                        && entry.time().isAfter(now.minus(MAX_AGE)))
                .sorted(Comparator.comparingLong(AuditEntry::keyCount).reversed())
                .limit(MAX_CANDIDATES).map(entry -> new PrefixDeletion(entry, missing(entry, keys)))
                .filter(deletion -> deletion.missingKeyCount > 0).findFirst();
    }

    /// Whether an audit record names exactly one prefix, and as plain text. A backslash in it would
    /// be the escape of a binary byte.
    private static boolean namesAPrefix(AuditEntry entry) {
        return entry.keys().size() == 1 && entry.keys().getFirst().matches("[^\\\\]*\\*");
    }

    private static long missing(AuditEntry entry, KeySpace keys) {
        var sample = KeyRange.prefix(ByteString.copyFromUtf8(prefix(entry))).request()
                .setKeysOnly(true).setLimit(SAMPLE_KEY_COUNT);
        try {
            return dataKeyCount(keys, sample.setRevision(entry.revision() - 1))
                    - dataKeyCount(keys, sample.clearRevision());
        } catch (KvException refusal) {
            if (refusal.code().equals(Optional.of(ErrorCode.COMPACTED))) {
                return 0;
            }
            throw refusal;
        }
    }

    /// A revert leaves out the keys of locks, so they do not count, as far as a sample shows them.
    private static long dataKeyCount(KeySpace keys, RangeRequest.Builder sample) {
        RangeResponse found = keys.range(sample.build());
        return found.getCount() - found.getKvsList().stream().filter(LockKeys::matches).count();
    }

    private static String prefix(AuditEntry entry) {
        String keys = entry.keys().getFirst();
        return keys.substring(0, keys.length() - 1);
    }

    /// The common prefix of the deleted keys.
    public String prefix() {
        return prefix(entry);
    }

    /// A sentence that says who has deleted which keys.
    public String sentence() {
        return "In the last hour, " + entry.who() + " has deleted " + entry.keyCount() + " keys ("
                + entry.keys().getFirst() + ", revision " + entry.revision() + ")."
                + (missingKeyCount < entry.keyCount()
                        ? " Still missing: " + missingKeyCount + "." : "");
    }
}
