package kv.store.engine;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.index.IndexRoot;
import kv.store.schema.ClusterRows;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;

/// Hashes of an engine's content. Any thread on which reads may block.
public final class StateHash {

    private static final Map<Table, Set<String>> UNCOUNTED = Map.of(
            Table.META, Set.of(MetaRows.CONSISTENT_INDEX, MetaRows.TERM, MetaRows.STORAGE_VERSION),
            Table.CLUSTER, Set.of(ClusterRows.APPLY_RULES, ClusterRows.RULES_INDEX));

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
            rows.scanBriefly(Table.KEY, RevisionKey.of(0, 0), RevisionKey.of(revision + 1, 0),
                    (key, keySize, value, valueSize) -> {
                        hasher.row(key, keySize, value, valueSize);
                        return true;
                    });
        }
        return new KvHash(hasher.value(), revision, compactRevision);
    }

    /// Computes the hash that etcd's `Hash` request returns: of all tables, without the rows that
    /// differ between members with the same data.
    public static int hash(StorageReads rows) {
        CRC32C crc = new CRC32C();
        for (Table table : Table.values()) {
            crc.update(table.bucket().getBytes(StandardCharsets.US_ASCII));
            Set<String> uncounted = UNCOUNTED.get(table);
            rows.scanBriefly(table, new byte[0], null, (key, keySize, value, valueSize) -> {
                if (uncounted == null || !uncounted.contains(
                        new String(key, 0, keySize, StandardCharsets.US_ASCII))) {
                    crc.update(key, 0, keySize);
                    crc.update(value, 0, valueSize);
                }
                return true;
            });
        }
        return (int) crc.getValue();
    }
}
