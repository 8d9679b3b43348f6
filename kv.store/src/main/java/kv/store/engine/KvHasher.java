package kv.store.engine;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.schema.KeyValueCodec;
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

    /// Adds a row of a [brief scan][StorageReads#scanBriefly].
    void row(byte[] key, int keySize, byte[] value, int valueSize) {
        long main = RevisionKey.main(key);
        boolean tombstone = keySize == RevisionKey.TOMBSTONE_SIZE;
        if (main > kept.revision()) {
            return;
        }
        if (main <= compactRevision && !nothingKept && !kept.contains(
                KeyValueCodec.readStored(value, 0, valueSize).key(), main, RevisionKey.sub(key),
                tombstone)) {
            return;
        }
        if (main == compactRevision && tombstone) {
            return;
        }
        crc.update(key, 0, keySize);
        crc.update(value, 0, valueSize);
    }

    int value() {
        return (int) crc.getValue();
    }
}
