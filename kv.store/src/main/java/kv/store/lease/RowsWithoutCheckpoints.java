package kv.store.lease;

import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.schema.LeaseRow;

/// The rows of a state without lease checkpoints, for snapshots. Each lease has its full time.
///
/// Only kvd members reset checkpoints. An etcd member does not do so by default: after each
/// renewal, a lease would have only the time of its checkpoint.
///
/// @param rows the stored rows
public record RowsWithoutCheckpoints(StorageReads rows) implements StorageReads {

    @Override
    public byte[] get(Table table, byte[] key) {
        byte[] value = rows.get(table, key);
        return table == Table.LEASE && value != null ? inFull(value) : value;
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        rows.scan(table, from, to, table != Table.LEASE ? visitor
                : (key, value) -> visitor.row(key, inFull(value)));
    }

    @Override
    public void scanBriefly(Table table, byte[] from, byte[] to, BriefVisitor visitor) {
        if (table == Table.LEASE) {
            StorageReads.super.scanBriefly(table, from, to, visitor);
        } else {
            rows.scanBriefly(table, from, to, visitor);
        }
    }

    @Override
    public void scanSizes(Table table, byte[] from, SizeVisitor visitor) {
        if (table == Table.LEASE) {
            scan(table, from, null, (key, value) -> visitor.row(key, value.length));
        } else {
            rows.scanSizes(table, from, visitor);
        }
    }

    private static byte[] inFull(byte[] value) {
        LeaseRow row = LeaseRow.decodeStored(value);
        return row.remainingTtlSeconds() == 0
                ? value : new LeaseRow(row.id(), row.ttlSeconds(), 0).encode();
    }
}
