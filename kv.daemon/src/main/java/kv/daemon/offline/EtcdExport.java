package kv.daemon.offline;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.CRC32C;
import kv.api.pb.raftpb.Snapshot;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.member.cluster.Cluster;
import kv.member.cluster.ClusterVersions;
import kv.member.cluster.ConfStates;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.Membership;
import kv.member.peer.WireSnapshots;
import kv.raft.model.ConfState;
import kv.raft.model.SnapshotMeta;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;
import kv.store.file.StoreRefusal;
import kv.store.rows.TableRows;
import kv.store.schema.ConfStateRow;
import kv.store.schema.MetaRows;
import kv.store.schema.V2Document;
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
/// The directory gets its final name when it is complete and durable. An instance writes one
/// directory.
final class EtcdExport {

    private static final PeerVersion NEWEST = new PeerVersion(3, 7);

    private final FileAccess files;
    private final StoppedMember member;
    private final Path target;
    private final SnapshotMeta at;

    /// @param member the stopped member whose data is exported
    /// @param target the directory to create
    EtcdExport(FileAccess files, StoppedMember member, Path target) {
        this.files = files;
        this.member = member;
        this.target = target.toAbsolutePath().normalize();
        at = position(member.engine(), member.engine().lastCommit().consistentIndex());
    }

    private static SnapshotMeta position(StorageReads engine, long index) {
        ConfState members = Optional.ofNullable(
                engine.get(Table.META, MetaRows.key(MetaRows.CONF_STATE)))
                .map(ConfStateRow::decode).map(ConfStates::of).orElse(ConfState.EMPTY);
        long term = MetaRows.number(engine.get(Table.META, MetaRows.key(MetaRows.TERM)), 0);
        return new SnapshotMeta(index, term, members);
    }

    /// Writes the directory.
    ///
    /// @param wanted the version of etcd that will use the directory; if empty, the version of the
    ///     cluster
    /// @return the version for which the directory was written
    /// @throws StoreRefusal if the directory exists, or the log of the member cannot be used
    /// @throws kv.member.config.RefusedStart if an etcd of that version could not continue as this
    ///     member
    PeerVersion write(Optional<PeerVersion> wanted) throws IOException {
        if (!files.list(target).isEmpty()) {
            throw new StoreRefusal(target, "is not empty", "choose a new directory.");
        }
        if (at.index() == 0) {
            throw new StoreRefusal(member.log().path(), "belongs to a member that has applied"
                    + " nothing yet", "start etcd with a new directory instead.");
        }
        WalContents log = Wal.inspect(
                member.log(), at.index(), entry -> entry.index() > at.index());
        Membership members = new Cluster(
                TableRows.load(member.engine()), new LearnerLimit(1)).membership();
        PeerVersion version =
                wanted.or(() -> PeerVersion.parse(members.version())).orElse(NEWEST);
        PeerVersion cluster = TargetVersion.ofCluster(version, members);
        TargetVersion.requireReadable(version, log.entries());
        write(new ExportedDatabase(member.engine(), at, version, cluster),
                members.withVersion(ClusterVersions.text(cluster)), log);
        return version;
    }

    private void write(ExportedDatabase database, Membership members, WalContents log)
            throws IOException {
        Path part = target.resolveSibling(target.getFileName() + ".part");
        files.deleteTree(part);
        Path snap = part.resolve("member").resolve("snap");
        files.createDurably(snap);
        database.write(files, snap.resolve("db"));
        writeMembers(snap, members);
        files.syncDirectory(snap);
        writeLog(part.resolve("member").resolve("wal"), log);
        files.delete(target);
        files.rename(part, target);
        files.syncDirectory(target.getParent());
    }

    private void writeMembers(Path snap, Membership members) throws IOException {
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

    private void writeLog(Path path, WalContents log) {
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
