package kv.daemon.backup;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.member.backup.archive.ApplyInputs;
import kv.member.backup.archive.Archive;
import kv.member.backup.archive.EngineSize;
import kv.member.backup.archive.Fingerprint;
import kv.member.backup.archive.LogPiece;
import kv.member.backup.archive.Moment;
import kv.member.backup.archive.Notes;
import kv.member.backup.archive.Origin;
import kv.member.backup.archive.Piece;
import kv.member.config.PluginConfig;
import kv.member.offline.Replay;
import kv.server.plugin.PluginCatalog;
import kv.store.bolt.BoltStream;
import kv.store.engine.KvHash;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.StateSnapshot;
import kv.store.wal.EncodedEntry;

/// Writes a history to a directory. Each entry is a put, one second after the one before, so entry
/// N makes revision N + 1. Only entry [#GRANT] grants a lease instead.
///
/// @param beginMs the time of index 0
/// @param memberId the writer. The snapshots of member [#WRONG] have other values than the log
record WrittenHistory(
        Path directory, String id, long beginMs, Notes notes, long clusterId, long memberId) {

    static final long GRANT = 100;
    static final long WRONG = 0xbad;
    static final long MIN_TTL_SECONDS = 8;
    static final PluginCatalog PLUGINS = PluginCatalog.open(PluginConfig.STANDARD);
    private static final long RETENTION_MS = 3_600_000;

    WrittenHistory(Path directory, String id, long beginMs, Notes notes) {
        this(directory, id, beginMs, notes, 0xc1, 1);
    }

    /// Creates a history without notes, as an earlier release wrote it.
    WrittenHistory(Path directory, String id, long beginMs) {
        this(directory, id, beginMs, Notes.NONE);
    }

    WrittenHistory by(long member) {
        return new WrittenHistory(directory, id, beginMs, notes, clusterId, member);
    }

    private Origin origin() {
        return new Origin(clusterId, memberId, "test", RETENTION_MS,
                new ApplyInputs(MIN_TTL_SECONDS, 1, ""), notes, EngineSize.UNKNOWN);
    }

    Moment moment(long index) {
        return new Moment(index, index < GRANT ? index + 1 : index, beginMs + 1000 * index);
    }

    private List<EncodedEntry> entries(long first, long last) {
        return LongStream.rangeClosed(first, last).mapToObj(index -> EncodedEntry.of(index, 1, 0,
                command(index).build().toByteArray())).toList();
    }

    private InternalRaftRequest.Builder command(long index) {
        InternalRaftRequest.Builder command = InternalRaftRequest.newBuilder();
        return index == GRANT
                ? command.setLeaseGrant(LeaseGrantRequest.newBuilder().setID(GRANT).setTTL(1))
                : command.setPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(id))
                        .setValue(ByteString.copyFromUtf8("value " + index)));
    }

    private long fingerprint(long index) {
        return Fingerprint.after(Fingerprint.UNKNOWN, entries(index, index));
    }

    private StorageEngine state(long index) {
        StorageEngine engine = PLUGINS.engine("heap").provider()
                .open(directory, StorageOptions.small());
        WrittenHistory source =
                memberId == WRONG ? new WrittenHistory(directory, "wrong", beginMs) : this;
        new Replay(engine, MvccOptions.defaults().withValueCacheBytes(0))
                .apply(source.entries(1, index), Long.MAX_VALUE);
        return engine;
    }

    /// The hash of a member that has applied the entries up to an index.
    KvHash hash(long index) {
        try (StorageEngine engine = state(index)) {
            return StateSnapshot.hashKv(engine, 0);
        }
    }

    /// Writes a snapshot, and returns its file.
    Path snapshot(long index) throws IOException {
        Piece piece = Piece.snapshot(id, moment(index), fingerprint(index));
        try (BackupTarget target = target(); StorageEngine engine = state(index)) {
            new Archive(target).writeSnapshot(
                    piece, origin(), BoltStream.of(engine, () -> false).orElseThrow(), () -> { });
        }
        return directory.resolve(piece.name());
    }

    /// Writes a piece of the log, and returns its file.
    Path log(long first, long last) throws IOException {
        return log(first, LongStream.rangeClosed(first - 1, last).mapToObj(this::moment).toList());
    }

    /// Writes a piece of the log up to the last of these moments.
    Path log(long first, List<Moment> moments) throws IOException {
        return log(first, moments.getLast().index(), moments);
    }

    /// Writes a piece of the log, which may go on after the last of these moments.
    Path log(long first, long last, List<Moment> moments) throws IOException {
        Moment end = moments.getLast();
        Piece piece = new Piece(id, Piece.Kind.FIRST_LOG_OF_HOUR, first, last, end.revision(),
                end.timeMs(), fingerprint(last));
        try (BackupTarget target = target()) {
            new Archive(target).writeLog(new LogPiece(piece, origin(), moments,
                    fingerprint(first - 1), entries(first, last)));
        }
        return directory.resolve(piece.name());
    }

    private BackupTarget target() {
        return PLUGINS.backupTarget(directory.toUri(), Optional.empty());
    }
}
