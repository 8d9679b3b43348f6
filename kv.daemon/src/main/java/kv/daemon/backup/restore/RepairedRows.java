package kv.daemon.backup.restore;

import java.util.Optional;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.schema.InvalidRow;

/// The rows of a state, with each invalid one repaired or left out.
public record RepairedRows(StorageReads rows) implements StorageReads {

    @Override
    public byte[] get(Table table, byte[] key) {
        byte[] value = rows.get(table, key);
        return value == null ? null : repaired(table, key, value).orElse(null);
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        rows.scan(table, from, to, (key, value) ->
                repaired(table, key, value).map(valid -> visitor.row(key, valid)).orElse(true));
    }

    private static Optional<byte[]> repaired(Table table, byte[] key, byte[] value) {
        return InvalidRow.of(table, key, value).map(InvalidRow::repairedValue)
                .orElse(Optional.of(value));
    }
}
