package kv.member.backup.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.bolt.BoltStream;
import kv.store.wal.EncodedEntry;

/// Writes pieces of a made-up log. Entry N makes revision N, and every third one is no command.
///
/// @param logName text in each command, which tells the logs of two clusters apart
/// @param stepMs the time between entries: entry N is applied at N times this
public record SamplePieces(BackupArchive archive, String historyId, PieceOrigin origin,
        String logName, long stepMs) {

    /// A writer of cluster 1.
    public static PieceOrigin origin(long retentionMs) {
        return new PieceOrigin(1, 2, "test", retentionMs, new ApplySettings(2, 1, ""));
    }

    List<EncodedEntry> entries(long first, long last) {
        return LongStream.rangeClosed(first, last).mapToObj(index -> index % 3 == 0
                ? EncodedEntry.empty(index, 1)
                : EncodedEntry.of(index, 1, 0, (logName + index).repeat(9).getBytes(UTF_8)))
                .toList();
    }

    private long fingerprint(long index) {
        return LogFingerprint.after(LogFingerprint.UNKNOWN, entries(1, index));
    }

    BackupMoment moment(long index) {
        return new BackupMoment(index, index, index * stepMs);
    }

    /// Stores the entries from `first` to `last` as one log piece.
    public BackupPiece writeLog(long first, long last) throws IOException {
        long timeMs = last * stepMs;
        boolean opens = first == 1
                || timeMs / BackupPiece.HOUR_MS > (first - 1) * stepMs / BackupPiece.HOUR_MS;
        BackupPiece piece = new BackupPiece(historyId,
                opens ? BackupPiece.Kind.FIRST_LOG_OF_HOUR : BackupPiece.Kind.LOG,
                first, last, last, timeMs, fingerprint(last));
        archive.writeLog(new LogPiece(piece, origin,
                LongStream.rangeClosed(first - 1, last).mapToObj(this::moment).toList(),
                fingerprint(first - 1), entries(first, last)));
        return piece;
    }

    /// Stores an empty database as the snapshot at an index.
    public BackupPiece writeSnapshot(long index) throws IOException {
        BackupPiece piece = BackupPiece.snapshot(historyId, moment(index), fingerprint(index));
        try (var engine = new HeapEngine(HeapState.EMPTY)) {
            archive.writeSnapshot(
                    piece, origin, BoltStream.of(engine, () -> false).orElseThrow(), () -> { });
        }
        return piece;
    }
}
