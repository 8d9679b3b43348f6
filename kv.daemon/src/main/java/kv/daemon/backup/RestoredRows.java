package kv.daemon.backup;

import java.util.ArrayList;
import java.util.List;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.daemon.backup.restore.BumpMarkers;
import kv.store.bolt.BoltFile;
import kv.store.bolt.EngineLoader.Row;
import kv.store.schema.ConfStateRow;
import kv.store.schema.LeaseRow;
import kv.store.schema.MemberRow;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;

/// Rows that a restore adds to those of the database file.
final class RestoredRows {

    private RestoredRows() {
    }

    /// The rows of the initial members, and of the position in the log after them.
    static List<Row> of(List<MemberRow> members, long term) {
        List<Row> rows = new ArrayList<>();
        List<Long> voters = new ArrayList<>();
        for (MemberRow member : members) {
            rows.add(new Row(Table.MEMBERS, MemberRow.key(member.id()), member.encode()));
            voters.add(member.id());
        }
        ConfStateRow confState =
                new ConfStateRow(voters, List.of(), List.of(), List.of(), false);
        rows.add(meta(MetaRows.CONF_STATE, confState.encode()));
        rows.add(meta(MetaRows.CONSISTENT_INDEX, MetaRows.number(members.size())));
        rows.add(meta(MetaRows.TERM, MetaRows.number(term)));
        return rows;
    }

    /// The rows that give each lease its full time again, as a snapshot file does.
    static List<Row> fullLeases(StorageReads state) {
        List<Row> rows = new ArrayList<>();
        state.scan(Table.LEASE, new byte[0], null, (key, value) -> {
            LeaseRow lease = LeaseRow.decodeStored(value);
            if (lease.remainingTtlSeconds() != 0) {
                byte[] full = new LeaseRow(lease.id(), lease.ttlSeconds(), 0).encode();
                rows.add(new Row(Table.LEASE, key, full));
            }
            return true;
        });
        return rows;
    }

    /// The rows that raise the revision. Clients may remember revisions from after the snapshot,
    /// and the new cluster must not use these for other changes. A watch from such a revision
    /// fails, because it is marked as compacted. As in etcdutl, this adds a row with an empty key
    /// and schedules a compaction.
    static List<Row> bumped(BoltFile file, StorageReads rows, long amount) {
        return bumpedTo(rows, Math.addExact(newestRevision(file), amount));
    }

    /// The revision of a file's newest row.
    static long newestRevision(BoltFile file) {
        long[] newest = new long[1];
        file.root().bucket(MetaRows.key(Table.KEY.bucket())).ifPresent(
                bucket -> bucket.forEach((key, value) -> {
                    if (RevisionKey.valid(key)) {
                        newest[0] = Math.max(newest[0], RevisionKey.main(key));
                    }
                    return true;
                }));
        return newest[0];
    }

    /// The revision of a state. A compaction may have deleted the rows of the newest revision.
    static long revisionOf(StorageReads state) {
        byte[] compacted = state.get(Table.META, MetaRows.key(MetaRows.SCHEDULED_COMPACT_REVISION));
        long[] newest = {Math.max(1, MetaRows.revision(compacted, 1))};
        state.scanSizes(Table.KEY, RevisionKey.of(newest[0], 0), (key, valueSize) -> {
            newest[0] = RevisionKey.main(key);
            return true;
        });
        return newest[0];
    }

    /// The rows that raise the revision of a state to this one.
    static List<Row> bumpedTo(StorageReads state, long bumped) {
        List<Row> rows = new ArrayList<>();
        rows.add(new Row(Table.KEY, RevisionKey.of(bumped, 0), new byte[0]));
        rows.addAll(BumpMarkers.rows(state, bumped));
        rows.add(meta(MetaRows.SCHEDULED_COMPACT_REVISION, MetaRows.revision(bumped)));
        return rows;
    }

    private static Row meta(String name, byte[] value) {
        return new Row(Table.META, MetaRows.key(name), value);
    }
}
