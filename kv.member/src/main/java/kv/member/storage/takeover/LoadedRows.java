package kv.member.storage.takeover;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import kv.api.spi.storage.Table;
import kv.member.cluster.Membership;
import kv.store.bolt.BoltFile;
import kv.store.bolt.EngineLoader.Contents;
import kv.store.bolt.EngineLoader.Row;
import kv.store.schema.ClusterRows;
import kv.store.schema.ConfStateRow;
import kv.store.schema.MemberRow;
import kv.store.schema.MetaRows;

/// Rows that the storage engine gets in addition to those of the database, or instead of them: the
/// position in the log, and the members. Stateless.
final class LoadedRows {

    private static final Set<Table> REPLACED =
            Set.of(Table.MEMBERS, Table.MEMBERS_REMOVED, Table.CLUSTER);

    private LoadedRows() {
    }

    static Contents of(EtcdMember member, BoltFile file) {
        Membership members = member.members();
        List<Row> rows = new ArrayList<>();
        members.members().forEach(one ->
                rows.add(new Row(Table.MEMBERS, MemberRow.key(one.id()), one.encode())));
        members.removed().forEach(id ->
                rows.add(new Row(Table.MEMBERS_REMOVED, MemberRow.key(id), MemberRow.removed())));
        // The database of etcd 3.4 may already contain a version that a later entry sets.
        if (!members.version().isEmpty()) {
            rows.add(cluster(ClusterRows.CLUSTER_VERSION, ClusterRows.version(members.version())));
        }
        byte[] downgrade =
                new BoltRows(file).get(Table.CLUSTER, ClusterRows.key(ClusterRows.DOWNGRADE));
        if (downgrade != null) {
            rows.add(cluster(ClusterRows.DOWNGRADE, downgrade));
        }
        rows.add(meta(MetaRows.CONF_STATE, new ConfStateRow(members.voters(), List.of(),
                members.learners(), List.of(), false).encode()));
        rows.add(meta(MetaRows.CONSISTENT_INDEX, MetaRows.number(member.at().index())));
        rows.add(meta(MetaRows.TERM, MetaRows.number(member.at().term())));
        return new Contents(REPLACED, rows, member.at().index());
    }

    private static Row cluster(String name, byte[] value) {
        return new Row(Table.CLUSTER, ClusterRows.key(name), value);
    }

    private static Row meta(String name, byte[] value) {
        return new Row(Table.META, MetaRows.key(name), value);
    }
}
