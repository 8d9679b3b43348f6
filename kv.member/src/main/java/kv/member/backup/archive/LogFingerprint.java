package kv.member.backup.archive;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;
import kv.store.bolt.SnapshotTrailer;
import kv.store.wal.EncodedEntry;

/// A hash that identifies a position in the log of one cluster.
///
/// Index and term are not enough, because a restored cluster reuses both, with the same cluster id.
/// But a command contains a request id, which is made from the time at which its member has
/// started. So a fingerprint is a hash of the newest command and the entries after it.
public final class LogFingerprint {

    /// The fingerprint of a position whose newest command is not in the log any more.
    public static final long UNKNOWN = 0;

    private static final int HEAD_BYTES = 3 * Long.BYTES + Integer.BYTES;

    private LogFingerprint() {
    }

    /// Whether the fingerprint after an entry depends on that entry alone.
    public static boolean restartsAt(EncodedEntry entry) {
        return entry.type() == 0 && entry.content().length > 0;
    }

    /// Computes the fingerprint after consecutive entries.
    ///
    /// @param previous the fingerprint before the first of the entries
    public static long after(long previous, List<EncodedEntry> entries) {
        int command = entries.size() - 1;
        while (command >= 0 && !restartsAt(entries.get(command))) {
            command--;
        }
        if (command < 0 && previous == UNKNOWN) {
            return UNKNOWN;
        }
        long print = command < 0 ? previous : UNKNOWN;
        for (EncodedEntry entry : entries.subList(Math.max(command, 0), entries.size())) {
            print = hash(print, entry);
        }
        return print;
    }

    /// Whether two fingerprints of one index show that they are of different logs.
    public static boolean differ(long one, long other) {
        return one != other && one != UNKNOWN && other != UNKNOWN;
    }

    private static long hash(long previous, EncodedEntry entry) {
        MessageDigest sha256 = SnapshotTrailer.digest();
        sha256.update(ByteBuffer.allocate(HEAD_BYTES).putLong(previous).putLong(entry.index())
                .putLong(entry.term()).putInt(entry.type()).flip());
        return ByteBuffer.wrap(sha256.digest(entry.content())).getLong();
    }
}
