package kv.member.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import kv.api.spi.storage.Table;
import kv.member.cluster.MemberTables;
import kv.member.cluster.Membership;
import kv.member.cluster.UnlistedMember;
import kv.member.cluster.version.ApplyRules;
import kv.raft.model.SnapshotMeta;
import kv.store.bolt.BoltDamage;
import kv.store.bolt.BoltFile;
import kv.store.bolt.BoltRows;
import kv.store.bolt.EngineLoader;
import kv.store.bolt.EngineLoader.Row;
import kv.store.file.FileAccess;
import kv.store.rows.TableRows;
import kv.store.schema.ClusterRows;
import kv.store.schema.MetaRows;
import kv.store.wal.WalPosition;

/// Loads a database file from another member into a new engine. Stateless.
public final class LoadedSnapshot {

    /// The tables of a snapshot that are not copied, but made anew.
    public static final Set<Table> REWRITTEN =
            Set.of(Table.MEMBERS, Table.MEMBERS_REMOVED, Table.CLUSTER);

    private LoadedSnapshot() {
    }

    /// Checks the complete file, then loads it. The snapshot's position and members come from the
    /// sender's message, because those in files of etcd up to 3.5 are missing or outdated.
    ///
    /// @param at position of the snapshot according to the message
    /// @param members the members according to the message. Without them, as when an engine that
    ///     keeps no data is loaded again, names and URLs come from the file
    /// @param rules the rules of apply for a file that contains none, as those of etcd
    /// @throws IOException if the file cannot be read or is damaged
    public static void load(FileAccess files, Path file, EngineLoader loader, SnapshotMeta at,
            Optional<Membership> members, ApplyRules rules) throws IOException {
        try (BoltFile database = BoltFile.open(files, file)) {
            database.check();
            Membership known = members.orElseGet(() -> MemberTables
                    .listedMembers(TableRows.load(new BoltRows(database)))
                    .reconciled(at.confState()));
            loader.load(database, received(clusterRows(database), known, at, rules));
        } catch (BoltDamage | UnlistedMember | IllegalArgumentException damaged) {
            throw new IOException(damaged.getMessage(), damaged);
        }
    }

    /// The content of a snapshot from another member.
    ///
    /// @param clusterRows its table `cluster`
    public static EngineLoader.Contents received(
            List<Row> clusterRows, Membership members, SnapshotMeta at, ApplyRules rules) {
        Map<byte[], byte[]> cluster = kept(clusterRows);
        // At 3.4, an engine without this row would count as one that level 0 has written.
        ApplyRules initial =
                ApplyRules.forClusterVersion(members.version()).equals(ApplyRules.ETCD_34)
                        ? ApplyRules.BY_VERSION : rules;
        if (!initial.equals(ApplyRules.CURRENT)) {
            cluster.putIfAbsent(ClusterRows.key(ClusterRows.APPLY_RULES), initial.row());
        }
        return contents(cluster, members, new WalPosition(at.index(), at.term()));
    }

    /// The content of an etcd member's own database. etcd has applied the entries up to `at`, so
    /// the rules count from there.
    ///
    /// @param logged the rules that its log has set by then, if it says so
    public static EngineLoader.Contents takenOver(
            BoltFile database, Membership members, WalPosition at, Optional<ApplyRules> logged) {
        Map<byte[], byte[]> cluster = kept(clusterRows(database));
        byte[] rules = ClusterRows.key(ClusterRows.APPLY_RULES);
        logged.ifPresent(set -> cluster.put(rules, set.row()));
        cluster.putIfAbsent(rules, ApplyRules.BY_VERSION.row());
        cluster.put(ClusterRows.key(ClusterRows.RULES_INDEX), MetaRows.number(at.index()));
        return contents(cluster, members, at);
    }

    private static List<Row> clusterRows(BoltFile database) {
        List<Row> rows = new ArrayList<>();
        new BoltRows(database).scan(Table.CLUSTER, new byte[0], null,
                (key, value) -> rows.add(new Row(Table.CLUSTER, key, value)));
        return rows;
    }

    /// The version in a file may be that of a later entry, or of a former cluster. Its index of the
    /// rules belongs to another member's log.
    private static Map<byte[], byte[]> kept(List<Row> clusterRows) {
        Map<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
        clusterRows.forEach(row -> rows.put(row.key(), row.value()));
        rows.remove(ClusterRows.key(ClusterRows.CLUSTER_VERSION));
        rows.remove(ClusterRows.key(ClusterRows.RULES_INDEX));
        return rows;
    }

    /// The content of a database, with another position, other members and their cluster version.
    private static EngineLoader.Contents contents(
            Map<byte[], byte[]> cluster, Membership members, WalPosition at) {
        List<Row> rows = new ArrayList<>();
        cluster.forEach((key, value) -> rows.add(new Row(Table.CLUSTER, key, value)));
        rows.addAll(MemberTables.rows(members));
        rows.add(meta(MetaRows.CONSISTENT_INDEX, MetaRows.number(at.index())));
        rows.add(meta(MetaRows.TERM, MetaRows.number(at.term())));
        return new EngineLoader.Contents(REWRITTEN, rows, at.index());
    }

    private static Row meta(String name, byte[] value) {
        return new Row(Table.META, MetaRows.key(name), value);
    }
}
