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
/// @param line text in each command, which tells the logs of two clusters apart
/// @param stepMs the time between entries: entry N is applied at N times this
public record Samples(Archive archive, String history, Origin origin, String line, long stepMs) {

    /// A writer of cluster 1.
    public static Origin origin(long retentionMs) {
        return new Origin(1, 2, "test", retentionMs, new ApplyInputs(2, 1, ""));
    }

    List<EncodedEntry> entries(long first, long last) {
        return LongStream.rangeClosed(first, last).mapToObj(index -> index % 3 == 0
                ? EncodedEntry.empty(index, 1)
                : EncodedEntry.of(index, 1, 0, (line + index).repeat(9).getBytes(UTF_8))).toList();
    }

    private long fingerprint(long index) {
        return Fingerprint.after(Fingerprint.UNKNOWN, entries(1, index));
    }

    Moment moment(long index) {
        return new Moment(index, index, index * stepMs);
    }

    /// Stores the entries from `first` to `last` as one log piece.
    public Piece log(long first, long last) throws IOException {
        long timeMs = last * stepMs;
        boolean opens = first == 1 || timeMs / Piece.HOUR_MS > (first - 1) * stepMs / Piece.HOUR_MS;
        Piece piece = new Piece(history, opens ? Piece.Kind.FIRST_LOG_OF_HOUR : Piece.Kind.LOG,
                first, last, last, timeMs, fingerprint(last));
        archive.writeLog(new LogPiece(piece, origin,
                LongStream.rangeClosed(first - 1, last).mapToObj(this::moment).toList(),
                fingerprint(first - 1), entries(first, last)));
        return piece;
    }

    /// Stores an empty database as the snapshot at an index.
    public Piece snapshot(long index) throws IOException {
        Piece piece = Piece.snapshot(history, moment(index), fingerprint(index));
        try (var engine = new HeapEngine(HeapState.EMPTY)) {
            archive.writeSnapshot(
                    piece, origin, BoltStream.of(engine, () -> false).orElseThrow(), () -> { });
        }
        return piece;
    }
}
