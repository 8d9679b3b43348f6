package kv.member.offline.takeover;

import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import kv.api.spi.storage.Table;
import kv.member.cluster.MemberTables;
import kv.member.cluster.Membership;
import kv.member.cluster.version.NewerVersion;
import kv.raft.model.ConfState;
import kv.store.bolt.BoltDamage;
import kv.store.bolt.BoltFile;
import kv.store.bolt.BoltRows;
import kv.store.file.FileAccess;
import kv.store.file.StoreRefusal;
import kv.store.rows.TableRows;
import kv.store.schema.ClusterRows;
import kv.store.schema.InvalidRow;
import kv.store.schema.MetaRows;
import kv.transport.peer.PeerVersion;

/// The position in the log up to which an etcd database has applied entries, its version, and its
/// member list.
///
/// @param database the file
/// @param index the index of the newest applied entry. etcd 3.4 updates it only with changes of
///     keys and users, so a few later entries may be applied too. They are applied again, as at a
///     restart of etcd 3.4: a put that had failed then succeeds if its lease was granted later
/// @param version the oldest version of etcd that may have written it. Since 3.6 the database
///     contains it; 3.5 is recognized by a row that 3.4 does not write
/// @param members the member list, see [#listsMembers()]
/// @param configuration Raft's configuration, which etcd stores since 3.5. After a restore it may
///     be that of the old cluster
record DatabaseMark(Path database, long index, PeerVersion version, Membership members,
        ConfState configuration) {

    private static final PeerVersion NAMES_ITSELF = new PeerVersion(3, 6);

    /// Reads a database.
    ///
    /// @throws StoreRefusal if it is not an etcd database, or a newer version wrote it
    static DatabaseMark of(FileAccess files, Path database) throws IOException {
        try (BoltFile file = BoltFile.open(files, database)) {
            TableRows tables = TableRows.load(new BoltRows(file));
            PeerVersion version = row(tables, MetaRows.STORAGE_VERSION)
                    .map(ClusterRows::version).flatMap(PeerVersion::parse)
                    .orElseGet(() -> new PeerVersion(
                            3, row(tables, MetaRows.TERM).isPresent() ? 5 : 4));
            NewerVersion.in(new BoltRows(file)).ifPresent(newer -> {
                throw tooNew(database, newer);
            });
            long index = row(tables, MetaRows.CONSISTENT_INDEX)
                    .map(row -> MetaRows.number(row, 0)).orElse(0L);
            return new DatabaseMark(database, index, version, MemberTables.listedMembers(tables),
                    MemberTables.configuration(tables).orElse(ConfState.EMPTY));
        } catch (BoltDamage damaged) {
            throw unreadable(database, damaged);
        } catch (IllegalArgumentException | IndexOutOfBoundsException | JsonParseException row) {
            requireValidRows(files, database, false); // names the row
            throw unreadable(database, new BoltDamage(database, 0, "a row has invalid content: "
                    + row.getMessage()));
        }
    }

    /// Whether the etcd that wrote the database has worked with its member list. The version of the
    /// database may be left over from a restored snapshot, but then the cluster's is lower.
    boolean listsMembers() {
        PeerVersion cluster = PeerVersion.parse(members.version()).orElse(version);
        return version.compareTo(NAMES_ITSELF) >= 0 && cluster.compareTo(NAMES_ITSELF) >= 0;
    }

    /// Reads all rows of a database.
    ///
    /// @param running whether etcd may be running. It reuses pages, which looks like damage
    /// @throws StoreRefusal if a row is invalid, or the file is damaged
    static void requireValidRows(FileAccess files, Path database, boolean running)
            throws IOException {
        try (BoltFile file = BoltFile.open(files, database)) {
            InvalidRow.findAll(new BoltRows(file), row -> {
                throw new StoreRefusal(database, "has " + row.describe(), "keep a copy; then, if"
                        + " another member is sound, remove this member and add it again with an"
                        + " empty directory. Otherwise restore this file into a new cluster with"
                        + " kvd snapshot restore --skip-hash-check --repair-invalid-rows.");
            });
        } catch (BoltDamage damaged) {
            if (!running) {
                throw unreadable(database, damaged);
            }
        }
    }

    /// Creates the error for a database or a log of a newer etcd.
    static StoreRefusal tooNew(Path path, NewerVersion newer) {
        return new StoreRefusal(path, newer.problem(), newer.adviceForCluster() + ".");
    }

    /// Creates the error for a damaged database.
    static StoreRefusal unreadable(Path database, BoltDamage damaged) {
        return new StoreRefusal(database, damaged.offset(),
                "is damaged, or not an etcd database (" + damaged.problem() + ")",
                "keep a copy; then, in a cluster, remove this member and add it again with an empty"
                        + " directory, or, if it is the only member, restore a snapshot into a new"
                        + " directory.");
    }

    private static Optional<byte[]> row(TableRows tables, String name) {
        return tables.get(Table.META, MetaRows.key(name));
    }
}
