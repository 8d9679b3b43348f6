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
import kv.member.backup.archive.ApplyInputs;
import kv.member.backup.archive.Archive;
import kv.member.backup.archive.Fingerprint;
import kv.member.backup.archive.Lineage;
import kv.member.backup.archive.LogPiece;
import kv.member.backup.archive.Moment;
import kv.member.backup.archive.Notes;
import kv.member.backup.archive.Origin;
import kv.member.backup.archive.Piece;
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
    private final Archive archive = new Archive(this);
    private String id = "";
    private Lineage lineage = Lineage.UNKNOWN;
    private Optional<Piece> checked = Optional.empty();
    private long addedMs;
    private long addedRevisions;
    private boolean damaged;

    private SketchedBackup() {
    }

    static Archive of(String text) throws IOException {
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
            case 'S' -> snapshot(numbers[0]);
            case 'W' -> archive.withdraw(snapshot(numbers[0]));
            case 'L' -> log(numbers[0], numbers[1], numbers[numbers.length - 1], word);
            case 't' -> addedMs = numbers[0];
            case 'r' -> addedRevisions = numbers[0];
            case 'c' -> checked = Optional.of(Piece.snapshot(id, moment(1), 0));
            case 'd' -> damaged = true;
            default -> lineage = new Lineage(Lineage.Kind.valueOf(parts[0]),
                    parts.length > 1 ? parts[1] : "", parts.length > 1 ? numbers[0] : 0, 0);
        }
    }

    private Moment moment(long index) {
        return new Moment(index, index + addedRevisions, index + addedMs);
    }

    private Origin origin() {
        return new Origin(1, 1, "test", 1, new ApplyInputs(2, 1, ""))
                .with(1, new Notes(lineage, checked, 0, 0));
    }

    private Piece snapshot(long index) throws IOException {
        Piece piece = Piece.snapshot(id, moment(index), Fingerprint.UNKNOWN);
        archive.writeSnapshot(piece, origin(),
                BoltStream.of(new EmptyEngine(), () -> false).orElseThrow(), () -> { });
        return piece;
    }

    private void log(long first, long last, long lastMoment, String word) throws IOException {
        Moment before = moment(first - 1);
        Moment end = moment(lastMoment);
        List<Moment> moments = word.endsWith("?")
                ? List.of(before, new Moment(last, end.revision(), end.timeMs(), before.timeMs()))
                : LongStream.rangeClosed(first - 1, lastMoment).mapToObj(this::moment).toList();
        byte[] command = {(byte) (word.endsWith("!") ? 1 : 0)};
        List<EncodedEntry> entries = LongStream.rangeClosed(first, last)
                .mapToObj(index -> EncodedEntry.of(index, 1, 0, command)).toList();
        Piece piece = new Piece(id, Piece.Kind.FIRST_LOG_OF_HOUR, first, last, end.revision(),
                end.timeMs(), Fingerprint.after(Fingerprint.UNKNOWN, entries));
        archive.writeLog(new LogPiece(piece, origin(), moments, Fingerprint.UNKNOWN, entries));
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
