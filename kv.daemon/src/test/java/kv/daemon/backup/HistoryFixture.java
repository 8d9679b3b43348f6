package kv.daemon.backup;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageReads;
import kv.member.backup.archive.ApplySettings;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.EngineSize;
import kv.member.backup.archive.LogFingerprint;
import kv.member.backup.archive.LogPiece;
import kv.member.backup.archive.PieceOrigin;
import kv.member.backup.archive.WriterNotes;
import kv.member.config.PluginConfig;
import kv.member.offline.EngineReplay;
import kv.server.plugin.PluginCatalog;
import kv.store.bolt.BoltStream;
import kv.store.engine.KvHash;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.StateSnapshot;
import kv.store.wal.EncodedEntry;

/// Writes a history to a directory. Each entry is a put, one second after the one before, so entry
/// N makes revision N + 1. Only entry [#LEASE_GRANT_INDEX] grants a lease instead.
///
/// @param beginMs the time of index 0
/// @param memberId the writer. The snapshots of member [#CORRUPT_MEMBER_ID] have other values than
///     the log
record HistoryFixture(
        Path directory, String id, long beginMs, WriterNotes notes, long clusterId, long memberId) {

    static final long LEASE_GRANT_INDEX = 100;
    static final long CORRUPT_MEMBER_ID = 0xbad;
    static final long MIN_TTL_SECONDS = 8;
    static final PluginCatalog PLUGINS = PluginCatalog.open(PluginConfig.STANDARD);
    private static final long RETENTION_MS = 3_600_000;

    HistoryFixture(Path directory, String id, long beginMs, WriterNotes notes) {
        this(directory, id, beginMs, notes, 0xc1, 1);
    }

    /// Creates a history without notes, as an earlier release wrote it.
    HistoryFixture(Path directory, String id, long beginMs) {
        this(directory, id, beginMs, WriterNotes.NONE);
    }

    HistoryFixture writtenBy(long member) {
        return new HistoryFixture(directory, id, beginMs, notes, clusterId, member);
    }

    private PieceOrigin origin() {
        return new PieceOrigin(clusterId, memberId, "test", RETENTION_MS,
                new ApplySettings(MIN_TTL_SECONDS, 1, ""), notes, EngineSize.UNKNOWN);
    }

    BackupMoment moment(long index) {
        return new BackupMoment(index, index < LEASE_GRANT_INDEX ? index + 1 : index,
                beginMs + 1000 * index);
    }

    private List<EncodedEntry> entries(long first, long last) {
        return LongStream.rangeClosed(first, last).mapToObj(index -> EncodedEntry.of(index, 1, 0,
                command(index).build().toByteArray())).toList();
    }

    private InternalRaftRequest.Builder command(long index) {
        InternalRaftRequest.Builder command = InternalRaftRequest.newBuilder();
        return index == LEASE_GRANT_INDEX
                ? command.setLeaseGrant(
                        LeaseGrantRequest.newBuilder().setID(LEASE_GRANT_INDEX).setTTL(1))
                : command.setPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(id))
                        .setValue(ByteString.copyFromUtf8("value " + index)));
    }

    private long fingerprint(long index) {
        return LogFingerprint.after(LogFingerprint.UNKNOWN, entries(index, index));
    }

    private StorageEngine state(long index) {
        StorageEngine engine = PLUGINS.engine("heap").provider()
                .open(directory, StorageOptions.small());
        HistoryFixture source = memberId == CORRUPT_MEMBER_ID
                ? new HistoryFixture(directory, "wrong", beginMs) : this;
        new EngineReplay(engine, MvccOptions.defaults().withValueCacheBytes(0))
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
    Path writeSnapshot(long index) throws IOException {
        try (StorageEngine engine = state(index)) {
            return writeSnapshot(index, engine);
        }
    }

    /// Writes a snapshot with these rows, and returns its file.
    Path writeSnapshot(long index, StorageReads rows) throws IOException {
        BackupPiece piece = BackupPiece.snapshot(id, moment(index), fingerprint(index));
        try (BackupTarget target = target()) {
            new BackupArchive(target).writeSnapshot(
                    piece, origin(), BoltStream.of(rows, () -> false).orElseThrow(), () -> { });
        }
        return directory.resolve(piece.name());
    }

    /// Writes a piece of the log, and returns its file.
    Path writeLog(long first, long last) throws IOException {
        return writeLog(first,
                LongStream.rangeClosed(first - 1, last).mapToObj(this::moment).toList());
    }

    /// Writes a piece of the log up to the last of these moments.
    Path writeLog(long first, List<BackupMoment> moments) throws IOException {
        return writeLog(first, moments.getLast().index(), moments);
    }

    /// Writes a piece of the log, which may go on after the last of these moments.
    Path writeLog(long first, long last, List<BackupMoment> moments) throws IOException {
        BackupMoment end = moments.getLast();
        BackupPiece piece = new BackupPiece(id, BackupPiece.Kind.FIRST_LOG_OF_HOUR, first, last,
                end.revision(), end.timeMs(), fingerprint(last));
        try (BackupTarget target = target()) {
            new BackupArchive(target).writeLog(new LogPiece(piece, origin(), moments,
                    fingerprint(first - 1), entries(first, last)));
        }
        return directory.resolve(piece.name());
    }

    /// Writes a piece of the log that follows the put at an index, without changes of keys.
    void writeAfter(long index, List<InternalRaftRequest.Builder> commands) throws IOException {
        List<EncodedEntry> entries = IntStream.range(0, commands.size()).mapToObj(i ->
                EncodedEntry.of(index + 1 + i, 1, 0, commands.get(i).build().toByteArray()))
                .toList();
        BackupMoment before = moment(index);
        var end = new BackupMoment(index + entries.size(), before.revision(), before.timeMs() + 1);
        var piece = new BackupPiece(id, BackupPiece.Kind.FIRST_LOG_OF_HOUR, index + 1, end.index(),
                end.revision(), end.timeMs(), LogFingerprint.after(fingerprint(index), entries));
        try (BackupTarget target = target()) {
            new BackupArchive(target).writeLog(new LogPiece(piece, origin(), List.of(before, end),
                    fingerprint(index), entries));
        }
    }

    private BackupTarget target() {
        return PLUGINS.backupTarget(directory.toUri(), Optional.empty());
    }
}
