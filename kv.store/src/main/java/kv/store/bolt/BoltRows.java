package kv.store.bolt;

import java.util.Arrays;
import java.util.Optional;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.schema.MetaRows;

/// The rows of a database file. Like [BoltFile], for one thread at a time.
///
/// @param file an open file. If it is damaged, calls throw [kv.store.bolt.BoltDamage]
public record BoltRows(BoltFile file) implements StorageReads {

    @Override
    public byte[] get(Table table, byte[] key) {
        return bucket(table).flatMap(bucket -> bucket.get(key)).orElse(null);
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        bucket(table).ifPresent(bucket -> bucket.forEachFrom(from, (key, value) ->
                (to == null || Arrays.compareUnsigned(key, to) < 0) && visitor.row(key, value)));
    }

    private Optional<BoltBucket> bucket(Table table) {
        return file.root().bucket(MetaRows.key(table.bucket()));
    }
}
