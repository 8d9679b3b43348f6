package kv.store.engine;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.index.IndexRoot;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;

/// Hashes of an engine's content. Any thread on which reads may block.
public final class StateHash {

    private static final Set<String> UNCOUNTED = Set.of(
            MetaRows.CONSISTENT_INDEX, MetaRows.TERM, MetaRows.STORAGE_VERSION);

    private StateHash() {
    }

    /// Computes the hash that etcd's `HashKV` request returns.
    ///
    /// @param rows contains every row up to `revision`
    /// @param index returns the key index of the same or a later state; the caller prevents a
    ///     compaction of `revision` meanwhile
    /// @param compactRevision the compact revision of the same state
    /// @param revision includes the rows up to this revision; if negative, none
    public static KvHash hashKv(
            StorageReads rows, Supplier<IndexRoot> index, long compactRevision, long revision) {
        KvHasher hasher =
                new KvHasher(rows, new ReachableRows(index, revision, false), compactRevision);
        if (revision >= 0) {
            rows.scan(Table.KEY, RevisionKey.of(0, 0), RevisionKey.of(revision + 1, 0),
                    (key, value) -> {
                        hasher.row(key, value);
                        return true;
                    });
        }
        return new KvHash(hasher.value(), revision, compactRevision);
    }

    /// Computes the hash that etcd's `Hash` request returns: of all tables, without the rows of
    /// `meta` that differ between members.
    public static int hash(StorageReads rows) {
        CRC32C crc = new CRC32C();
        for (Table table : Table.values()) {
            crc.update(table.bucket().getBytes(StandardCharsets.US_ASCII));
            rows.scan(table, new byte[0], null, (key, value) -> {
                if (table != Table.META || counted(key)) {
                    crc.update(key);
                    crc.update(value);
                }
                return true;
            });
        }
        return (int) crc.getValue();
    }

    private static boolean counted(byte[] key) {
        return !UNCOUNTED.contains(new String(key, StandardCharsets.US_ASCII));
    }
}
