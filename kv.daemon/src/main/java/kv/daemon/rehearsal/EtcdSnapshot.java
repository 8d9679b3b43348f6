package kv.daemon.rehearsal;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LongSummaryStatistics;
import kv.api.spi.storage.Table;
import kv.daemon.backup.output.ProgressLines;
import kv.member.cluster.ClusterVersions;
import kv.member.cluster.MemberTables;
import kv.member.cluster.Membership;
import kv.member.cluster.version.EtcdVersions;
import kv.member.cluster.version.NewerVersion;
import kv.store.bolt.BoltDamage;
import kv.store.bolt.BoltFile;
import kv.store.bolt.BoltRows;
import kv.store.bolt.SnapshotTrailer;
import kv.store.file.DiskFiles;
import kv.store.file.FileAccess;
import kv.store.rows.TableRows;
import kv.store.schema.InvalidRow;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.MetaRows;
import kv.transport.peer.PeerVersion;

/// A snapshot file of etcd that has been checked, and what the check has found.
///
/// @param tables all tables but those of keys and leases
/// @param rowSizes the sizes in bytes of the rows of keys
/// @param maxHeapBytes an upper estimate of the heap that the keys and leases need
record EtcdSnapshot(Path path, TableRows tables, LongSummaryStatistics rowSizes,
        long maxHeapBytes) {

    private static final FileAccess FILES = DiskFiles.INSTANCE;
    private static final int HEAP_BYTES_PER_ROW = 80;
    private static final String SAVE_AGAIN = "give a complete file of etcdctl snapshot save,"
            + " neither compressed nor encrypted";

    /// Reads the whole file.
    ///
    /// @throws RehearsalRefusal if kvd cannot import it
    static EtcdSnapshot read(Path path, PrintStream err) throws IOException {
        if (!Files.isRegularFile(path) || !Files.isReadable(path)) {
            throw new RehearsalRefusal(path + " is not a readable file",
                    "check its name and its permissions");
        }
        err.println("checking " + path);
        try (BoltFile file = BoltFile.open(FILES, path)) {
            if (SnapshotTrailer.present(Files.size(path)) && SnapshotTrailer.problem(
                    FILES, path, new ProgressLines(err, "hashed")::onProgress).isPresent()) {
                throw new RehearsalRefusal(path + " does not match its SHA-256", SAVE_AGAIN);
            }
            file.check();
            NewerVersion.in(new BoltRows(file)).ifPresent(newer -> {
                throw new RehearsalRefusal(path + " " + newer.problem(), newer.adviceForSnapshot());
            });
            InvalidRow.findAll(new BoltRows(file), row -> {
                throw new RehearsalRefusal(path + " has " + row.describeWithoutNames(),
                        "kvd verify names all such rows; save a snapshot of another member, or see"
                                + " docs/reference/recovery.md#invalid-rows");
            });
            EtcdSnapshot snapshot =
                    measure(path, new BoltRows(file), new ProgressLines(err, "checked"));
            if (snapshot.members().members().isEmpty()
                    || !EtcdVersions.ALL.contains(snapshot.version())) {
                throw new RehearsalRefusal(path + " is not a snapshot of etcd "
                        + EtcdVersions.OLDEST + " to " + EtcdVersions.NEWEST,
                        "save a snapshot of a cluster with such a version");
            }
            return snapshot;
        } catch (BoltDamage damage) { // its message may quote a key
            throw new RehearsalRefusal(path + " is cut off, damaged or not a snapshot (at offset "
                    + damage.offset() + ")", SAVE_AGAIN);
        }
    }

    private static EtcdSnapshot measure(Path path, BoltRows rows, ProgressLines progress) {
        var rowSizes = new LongSummaryStatistics();
        var heapSizes = new LongSummaryStatistics();
        rows.scan(Table.KEY, new byte[0], null, (revision, row) -> {
            rowSizes.accept(row.length);
            // A key is in the key index, and may be in a lease too.
            heapSizes.accept(2L * KeyValueCodec.key(row).length + HEAP_BYTES_PER_ROW);
            progress.add(row.length);
            return true;
        });
        rows.scan(Table.LEASE, new byte[0], null, (id, row) -> {
            heapSizes.accept(HEAP_BYTES_PER_ROW);
            return true;
        });
        return new EtcdSnapshot(path, TableRows.load(rows), rowSizes, heapSizes.getSum());
    }

    BoltFile open() throws IOException {
        return BoltFile.open(FILES, path);
    }

    /// The index of the last applied entry.
    long index() {
        return metaNumber(MetaRows.CONSISTENT_INDEX);
    }

    /// The term of the last applied entry; 0 for etcd 3.4, which does not store it.
    long term() {
        return metaNumber(MetaRows.TERM);
    }

    private long metaNumber(String name) {
        return MetaRows.number(tables.get(Table.META, MetaRows.key(name)).orElse(null), 0);
    }

    Membership members() {
        return MemberTables.listedMembers(tables);
    }

    /// Whether the cluster has, or once had, a member with this id.
    boolean knowsMember(long id) {
        return members().find(id).isPresent() || members().wasRemoved(id);
    }

    /// The cluster version.
    PeerVersion version() {
        return ClusterVersions.decided(members().version()).orElse(EtcdVersions.OLDEST);
    }

    boolean isVersion34() {
        return version().equals(new PeerVersion(3, 4));
    }
}
