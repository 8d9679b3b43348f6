package kv.store.engine;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.schema.RevisionKey;

/// etcd's hash of table `key` up to a revision: CRC-32C over the bucket's name, then key and value
/// of every included row. An instance computes one hash, on one thread.
///
/// Rows above the revision are excluded. A row at or below the compact revision is included only if
/// it is still reachable, whether or not it was already deleted, so members whose compactions have
/// progressed differently get the same hash. A tombstone written at the compact revision is
/// excluded, because older etcd versions delete it.
final class KvHasher {

    private final CRC32C crc = new CRC32C();
    private final ReachableRows kept;
    private final boolean nothingKept;
    private final long compactRevision;

    /// @param rows contains all rows up to the revision of the hash
    /// @param kept rows reachable at the revision of the hash
    /// @param compactRevision compact revision, -1 for none
    KvHasher(StorageReads rows, ReachableRows kept, long compactRevision) {
        this.kept = kept;
        this.compactRevision = compactRevision;
        nothingKept = compactRevision >= 0 && kept.empty(rows);
        crc.update(Table.KEY.bucket().getBytes(StandardCharsets.US_ASCII));
    }

    void row(byte[] key, byte[] value) {
        long main = RevisionKey.main(key);
        if (main > kept.revision()) {
            return;
        }
        if (main <= compactRevision && !nothingKept && !kept.contains(key, value)) {
            return;
        }
        if (main == compactRevision && RevisionKey.tombstone(key)) {
            return;
        }
        crc.update(key);
        crc.update(value);
    }

    int value() {
        return (int) crc.getValue();
    }
}
