package kv.daemon.backup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.StoredObject;
import kv.api.spi.storage.EmptyEngine;
import kv.member.backup.archive.ApplySettings;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.HistoryLineage;
import kv.member.backup.archive.LogFingerprint;
import kv.member.backup.archive.LogPiece;
import kv.member.backup.archive.PieceOrigin;
import kv.member.backup.archive.WriterNotes;
import kv.store.bolt.BoltStream;
import kv.store.wal.EncodedEntry;

/// A backup in memory, written from a short text. Its pieces have names and headers, but no data.
///
/// A `;` separates the histories. Each has its id, and then words. The time and the revision of an
/// entry are its index, until a word changes that for the pieces after it.
///
/// | Word | Meaning |
/// |---|---|
/// | `S5`, `W5` | a snapshot at index 5, and a withdrawn one |
/// | `L6-10` | a piece with these entries |
/// | `L6-10/8` | its last moment is entry 8 |
/// | `L6-10?` | the times of its entries are not known |
/// | `L6-10!` | it is of another copy of the cluster |
/// | `t100`, `r100` | adds 100 to the times, or to the revisions |
/// | `FOUNDED`, `GAP:a:10` | the lineage, with the parent and its index |
/// | `checked` | the writer has once read a snapshot back |
/// | `damaged` | the pieces cannot be read |
final class SketchedBackup implements BackupTarget {

    private final NavigableMap<String, byte[]> objects = new TreeMap<>();
    private final BackupArchive archive = new BackupArchive(this);
    private String id = "";
    private HistoryLineage lineage = HistoryLineage.UNKNOWN;
    private Optional<BackupPiece> checkedSnapshot = Optional.empty();
    private long addedMs;
    private long addedRevisions;
    private boolean damaged;

    private SketchedBackup() {
    }

    static BackupArchive of(String text) throws IOException {
        var all = new SketchedBackup();
        for (String history : text.split("; ")) {
            var one = new SketchedBackup();
            String[] words = history.split(" ");
            one.id = words[0];
            for (int i = 1; i < words.length; i++) {
                one.add(words[i]);
            }
            all.objects.putAll(one.objects);
        }
        return all.archive;
    }

    private void add(String word) throws IOException {
        long[] numbers = Stream.of(word.split("\\D+")).filter(digits -> !digits.isEmpty())
                .mapToLong(Long::parseLong).toArray();
        String[] parts = word.split(":");
        switch (word.charAt(0)) {
            case 'S' -> writeSnapshot(numbers[0]);
            case 'W' -> archive.withdraw(writeSnapshot(numbers[0]));
            case 'L' -> writeLog(numbers[0], numbers[1], numbers[numbers.length - 1], word);
            case 't' -> addedMs = numbers[0];
            case 'r' -> addedRevisions = numbers[0];
            case 'c' -> checkedSnapshot = Optional.of(BackupPiece.snapshot(id, moment(1), 0));
            case 'd' -> damaged = true;
            default -> lineage = new HistoryLineage(HistoryLineage.Kind.valueOf(parts[0]),
                    parts.length > 1 ? parts[1] : "", parts.length > 1 ? numbers[0] : 0, 0);
        }
    }

    private BackupMoment moment(long index) {
        return new BackupMoment(index, index + addedRevisions, index + addedMs);
    }

    private PieceOrigin origin() {
        return new PieceOrigin(1, 1, "test", 1, new ApplySettings(2, 1, ""))
                .with(1, new WriterNotes(lineage, checkedSnapshot, 0, 0));
    }

    private BackupPiece writeSnapshot(long index) throws IOException {
        BackupPiece piece = BackupPiece.snapshot(id, moment(index), LogFingerprint.UNKNOWN);
        archive.writeSnapshot(piece, origin(),
                BoltStream.of(new EmptyEngine(), () -> false).orElseThrow(), () -> { });
        return piece;
    }

    private void writeLog(long first, long last, long lastMoment, String word) throws IOException {
        BackupMoment before = moment(first - 1);
        BackupMoment end = moment(lastMoment);
        List<BackupMoment> moments = word.endsWith("?")
                ? List.of(before,
                        new BackupMoment(last, end.revision(), end.timeMs(), before.timeMs()))
                : LongStream.rangeClosed(first - 1, lastMoment).mapToObj(this::moment).toList();
        byte[] command = {(byte) (word.endsWith("!") ? 1 : 0)};
        List<EncodedEntry> entries = LongStream.rangeClosed(first, last)
                .mapToObj(index -> EncodedEntry.of(index, 1, 0, command)).toList();
        BackupPiece piece =
                new BackupPiece(id, BackupPiece.Kind.FIRST_LOG_OF_HOUR, first, last, end.revision(),
                        end.timeMs(), LogFingerprint.after(LogFingerprint.UNKNOWN, entries));
        archive.writeLog(new LogPiece(piece, origin(), moments, LogFingerprint.UNKNOWN, entries));
    }

    @Override
    public void write(String name, Content content) throws IOException {
        var bytes = new ByteArrayOutputStream();
        content.writeTo(bytes);
        objects.put(name, damaged ? new byte[1] : bytes.toByteArray());
    }

    @Override
    public InputStream read(String name) {
        return new ByteArrayInputStream(objects.get(name));
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) {
        return objects.tailMap(after, false).keySet().stream()
                .filter(name -> name.startsWith(prefix)).limit(limit)
                .map(name -> new StoredObject(name, objects.get(name).length)).toList();
    }

    @Override
    public void delete(String name) {
        objects.remove(name);
    }
}
