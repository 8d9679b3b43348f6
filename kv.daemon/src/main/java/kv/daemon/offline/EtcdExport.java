package kv.daemon.offline;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;
import kv.api.pb.raftpb.Snapshot;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.member.cluster.Cluster;
import kv.member.cluster.ClusterVersions;
import kv.member.cluster.ConfStates;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.Membership;
import kv.member.cluster.peer.WireSnapshots;
import kv.member.cluster.version.EtcdVersions;
import kv.member.restore.PendingBump;
import kv.raft.model.ConfState;
import kv.raft.model.SnapshotMeta;
import kv.store.bolt.BoltFile;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;
import kv.store.file.StoreRefusal;
import kv.store.rows.TableRows;
import kv.store.schema.ConfStateRow;
import kv.store.schema.MetaRows;
import kv.store.schema.V2Document;
import kv.store.wal.EncodedEntry;
import kv.store.wal.Wal;
import kv.store.wal.WalContents;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;
import kv.store.wal.WalSnapshot;
import kv.store.wal.WalState;
import kv.transport.peer.PeerVersion;

/// Writes the data of a stopped kvd member as a data directory of etcd:
///
/// ```
///   member/snap/db                   the database, see ExportedDatabase
///   member/snap/<term>-<index>.snap  the members at its position in the log, for etcd up to 3.6
///   member/wal/                      a log that begins at this position, with the entries after it
/// ```
///
/// `member` gets its name when it is complete and durable. Used by one thread.
final class EtcdExport {

    static final String UNFINISHED = "member.migrating";

    private final FileAccess files;
    private final SnapshotMeta at;
    private final WalContents log;
    private final ExportedDatabase database;
    private final Membership members;

    /// Checks that etcd can continue as a member. Writes nothing.
    ///
    /// @param wanted the version of etcd that will use the directory; if empty, the version of the
    ///     cluster
    /// @throws StoreRefusal if the log of the member cannot be used
    /// @throws kv.member.config.RefusedStart if an etcd of that version could not continue as this
    ///     member
    EtcdExport(FileAccess files, StoppedMember member, Optional<PeerVersion> wanted) {
        this.files = files;
        at = position(member.engine(), member.engine().lastCommit().consistentIndex());
        if (at.index() == 0) {
            throw new StoreRefusal(member.log().path(), "has no entry that is known as committed",
                    "start the member with kvd, wait until it is healthy, and stop it.");
        }
        if (PendingBump.isAt(new WalPosition(at.index(), at.term()), at.confState())) {
            throw new StoreRefusal(member.log().path(), "is that of a restore whose revision is not"
                    + " raised yet", "start the member with kvd, wait until it is healthy, and stop"
                    + " it; or restore with --bump-revision.");
        }
        log = Wal.inspect(member.log(), at.index(), entry -> entry.index() > at.index());
        Membership stored = new Cluster(
                TableRows.load(member.engine()), new LearnerLimit(1)).membership();
        PeerVersion version =
                wanted.or(() -> PeerVersion.parse(stored.version())).orElse(EtcdVersions.NEWEST);
        PeerVersion cluster = TargetVersion.ofCluster(version, stored);
        TargetVersion.requireReadable(version, log.entries());
        database = new ExportedDatabase(member.engine(), at, version, cluster);
        members = stored.withVersion(ClusterVersions.text(cluster));
    }

    private static SnapshotMeta position(StorageReads engine, long index) {
        ConfState members = Optional.ofNullable(
                engine.get(Table.META, MetaRows.key(MetaRows.CONF_STATE)))
                .map(ConfStateRow::decode).map(ConfStates::of).orElse(ConfState.EMPTY);
        long term = MetaRows.number(engine.get(Table.META, MetaRows.key(MetaRows.TERM)), 0);
        return new SnapshotMeta(index, term, members);
    }

    /// The version of etcd for which the directory is written.
    PeerVersion version() {
        return database.target();
    }

    /// Counts the exact size of etcd's database. Takes long.
    EtcdSpace measure() {
        return new EtcdSpace(database.sizeBytes(),
                log.entries().stream().mapToLong(EncodedEntry::sizeBytes).sum());
    }

    /// Checks that the directory may be written.
    ///
    /// @throws StoreRefusal if it has other files than those of an interrupted export
    void requireEmpty(Path target) throws IOException {
        if (!List.of("lost+found", UNFINISHED).containsAll(files.list(target))) {
            throw new StoreRefusal(target, "is not empty", "choose a new directory.");
        }
    }

    /// Writes the directory, which may be an empty volume. Durable on return.
    ///
    /// @param progress receives the bytes of the database that are written so far
    /// @throws StoreRefusal see [#requireEmpty]
    void write(Path target, LongConsumer progress) throws IOException {
        requireEmpty(target);
        Path part = target.resolve(UNFINISHED);
        files.deleteTree(part);
        try {
            writeMember(part, progress);
        } catch (RuntimeException | IOException failed) {
            files.deleteTree(part);
            throw failed;
        }
        files.rename(part, target.resolve("member"));
        files.syncDirectory(target);
    }

    private void writeMember(Path member, LongConsumer progress) throws IOException {
        Path snap = member.resolve("snap");
        files.createDurably(snap);
        database.write(files, snap.resolve("db"), progress);
        // It may become the only copy of the data.
        try (BoltFile written = BoltFile.open(files, snap.resolve("db"))) {
            written.check();
        }
        writeMembers(snap);
        files.syncDirectory(snap);
        writeLog(member.resolve("wal"));
    }

    private void writeMembers(Path snap) throws IOException {
        ByteString data = Snapshot.newBuilder(WireSnapshots.of(at))
                .setData(ByteString.copyFrom(V2Document.of(members.members(), members.removed(),
                        members.version(), at.index())))
                .build().toByteString();
        CRC32C crc = new CRC32C();
        crc.update(data.asReadOnlyByteBuffer());
        byte[] content = kv.api.pb.snappb.snapshot.newBuilder()
                .setCrc((int) crc.getValue()).setData(data).build().toByteArray();
        Path path = snap.resolve(
                String.format(Locale.ROOT, "%016x-%016x.snap", at.term(), at.index()));
        try (StoreFile file = files.open(path, OpenMode.CREATE_NEW)) {
            file.write(ByteBuffer.wrap(content), 0);
            file.syncAll();
        }
    }

    private void writeLog(Path path) {
        WalDirectory directory = WalDirectory.of(files, path);
        WalState state = new WalState(log.state().term(), log.state().vote(),
                Math.max(log.state().commit(), at.index()));
        Wal.createAfter(directory, log.metadata(), new WalSnapshot(at.index(), at.term(),
                        WireSnapshots.of(at.confState()).toByteString()),
                new WalState(state.term(), state.vote(), at.index()));
        try (Wal wal = Wal.open(
                directory, new WalPosition(at.index(), at.term()), at.index()).wal()) {
            wal.append(log.entries(), null);
            wal.sync();
            // Written separately: a log accepts this state only when the entries that it reports as
            // committed are durable.
            wal.append(List.of(), state);
            wal.sync();
        }
    }
}
