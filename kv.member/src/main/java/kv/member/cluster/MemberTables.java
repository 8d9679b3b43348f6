package kv.member.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.spi.storage.Table;
import kv.raft.model.ConfState;
import kv.store.bolt.EngineLoader.Row;
import kv.store.rows.TableRows;
import kv.store.schema.ClusterRows;
import kv.store.schema.ConfStateRow;
import kv.store.schema.MemberRow;
import kv.store.schema.MetaRows;

/// Converts a [Membership] from and to the rows of the storage engine. Stateless.
public final class MemberTables {

    private static final String UNMARKED_LEARNERS_KEY = ClusterRows.UNMARKED_LEARNERS;

    private MemberTables() {
    }

    /// Reads the members as the tables list them, which may differ from Raft's configuration.
    public static Membership listedMembers(TableRows stored) {
        return Membership.of(
                stored.rows(Table.MEMBERS).values().stream().map(MemberRow::decode).toList(),
                stored.rows(Table.MEMBERS_REMOVED).keySet().stream().map(MemberRow::id).toList(),
                stored.get(Table.CLUSTER, ClusterRows.key(ClusterRows.CLUSTER_VERSION))
                        .map(ClusterRows::version).orElse(""))
                .withUnmarked(stored.get(Table.CLUSTER, ClusterRows.key(UNMARKED_LEARNERS_KEY))
                        .stream().flatMap(row -> Stream.of(ClusterRows.version(row).split(",")))
                        .map(id -> Long.parseUnsignedLong(id, 16)).toList());
    }

    /// The row that lists the learners which etcd shows as voters ([Membership#unmarked()]); empty
    /// if there are none. A stored row may outlive these learners.
    static Optional<Row> unmarkedLearnersRow(Membership members) {
        String ids = members.unmarked().stream().map(Long::toHexString)
                .collect(Collectors.joining(","));
        return ids.isEmpty() ? Optional.empty() : Optional.of(new Row(
                Table.CLUSTER, ClusterRows.key(UNMARKED_LEARNERS_KEY), ClusterRows.version(ids)));
    }

    /// Reads Raft's configuration; empty before the first member is added.
    public static Optional<ConfState> configuration(TableRows stored) {
        return stored.get(Table.META, MetaRows.key(MetaRows.CONF_STATE))
                .map(ConfStateRow::decode).map(ConfStates::of);
    }

    /// The rows for a new engine: members, removed members, the cluster version if there is one,
    /// and Raft's configuration.
    public static List<Row> rows(Membership members) {
        List<Row> rows = new ArrayList<>();
        members.members().forEach(one ->
                rows.add(new Row(Table.MEMBERS, MemberRow.key(one.id()), one.encode())));
        members.removed().forEach(id ->
                rows.add(new Row(Table.MEMBERS_REMOVED, MemberRow.key(id), MemberRow.removed())));
        if (!members.version().isEmpty()) {
            rows.add(new Row(Table.CLUSTER, ClusterRows.key(ClusterRows.CLUSTER_VERSION),
                    ClusterRows.version(members.version())));
        }
        rows.add(new Row(Table.META, MetaRows.key(MetaRows.CONF_STATE),
                ConfStates.row(members.configuration()).encode()));
        unmarkedLearnersRow(members).ifPresent(rows::add);
        return rows;
    }
}
