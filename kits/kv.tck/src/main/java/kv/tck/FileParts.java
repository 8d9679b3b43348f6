package kv.tck;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import kv.api.spi.storage.Table;

/// Guesses what the bytes of an engine's files are for, from where it finds the [MarkedRows]. Each
/// part then gets as many flips as the values, which fill most of the files. A wrong guess only
/// spends a flip. Confined to one thread.
final class FileParts {

    /// How far the fields of a row, or those of a header, are taken to reach.
    private static final int FIELD_BYTES = 16;
    private static final int HEADER_BYTES = 48;
    /// So many random bytes identify a key or value.
    private static final int MARK_BYTES = 6;

    /// A byte may be in several parts.
    enum Part {
        /// Changed by an empty commit, to one of its two numbers.
        COMMIT_POINT,
        /// All else that an empty commit changes, such as a commit point in another form.
        COMMIT_RECORD,
        KEY,
        /// A copy of a key that no value follows.
        INDEX_KEY,
        /// Next to a key or value: lengths, tables, pointers.
        ROW_FIELD,
        HEADER_OR_FOOTER,
        /// Away from the rows: offsets, filters, lists of files.
        STRUCTURE,
        VALUE,
        LARGE_VALUE
    }

    record Flip(Path file, int position, int bit) {
    }

    private final Map<Long, Part> marks = new HashMap<>();
    private final Map<Path, Map<Part, BitSet>> files = new TreeMap<>();
    private final Map<Path, byte[]> contents = new HashMap<>();

    FileParts(MarkedRows rows) {
        for (Table table : Table.values()) {
            for (MarkedRows.Row row : rows.of(table)) {
                mark(row.key(), row.key().length - MarkedRows.RANDOM_KEY_BYTES, Part.KEY);
                mark(row.value(), 0, row.value().length == MarkedRows.LARGE_VALUE_BYTES
                        ? Part.LARGE_VALUE : Part.VALUE);
            }
        }
    }

    private void mark(byte[] bytes, int from, Part part) {
        for (int at = from; at + MARK_BYTES <= bytes.length; at++) {
            marks.put(markAt(bytes, at), part);
        }
    }

    private static long markAt(byte[] bytes, int at) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return (long) buffer.getInt(at) << Character.SIZE | buffer.getChar(at + Integer.BYTES);
    }

    /// @param before the content before the last commit, which was empty; no bytes for a new file
    void add(Path file, byte[] bytes, byte[] before) {
        Map<Part, BitSet> parts = new EnumMap<>(Part.class);
        for (Part part : Part.values()) {
            parts.put(part, new BitSet());
        }
        BitSet rows = findRows(bytes, parts);
        for (int at = rows.nextClearBit(0); at < bytes.length; at = rows.nextClearBit(at + 1)) {
            if (bytes[at] == 0) {
                continue; // may be unused
            }
            boolean apart = rows.get(Math.max(0, at - FIELD_BYTES), at + FIELD_BYTES).isEmpty();
            parts.get(apart ? Part.STRUCTURE : Part.ROW_FIELD).set(at);
            if (at < HEADER_BYTES || at >= bytes.length - HEADER_BYTES) {
                parts.get(Part.HEADER_OR_FOOTER).set(at);
            }
            if (at >= before.length || before[at] != bytes[at]) {
                boolean number = bytes[at] == MarkedRows.LAST.sequence()
                        || bytes[at] == MarkedRows.LAST.consistentIndex();
                parts.get(number ? Part.COMMIT_POINT : Part.COMMIT_RECORD).set(at);
            }
        }
        files.put(file, parts);
        contents.put(file, bytes);
    }

    /// Adds keys and values to their parts, and returns all their positions.
    private BitSet findRows(byte[] bytes, Map<Part, BitSet> parts) {
        BitSet rows = new BitSet();
        long nextValue = Long.MAX_VALUE;
        for (int at = bytes.length - MARK_BYTES; at >= 0; at--) {
            Part part = marks.get(markAt(bytes, at));
            if (part == null) {
                continue;
            }
            if (part != Part.KEY) {
                nextValue = at;
            } else if (nextValue - at > MarkedRows.RANDOM_KEY_BYTES + FIELD_BYTES) {
                part = Part.INDEX_KEY;
            }
            parts.get(part).set(at, at + MARK_BYTES);
            rows.set(at, at + MARK_BYTES);
        }
        return rows;
    }

    /// Chooses up to `count` different flips. The files take turns, however small they are.
    List<Flip> flips(Part part, int count, Random random) {
        List<List<Flip>> ofFiles = new ArrayList<>();
        files.keySet().forEach(file -> ofFiles.add(flips(file, part, count, random)));
        Collections.shuffle(ofFiles, random);
        return inTurns(ofFiles, count);
    }

    /// No byte gets a second flip before each has had one.
    private List<Flip> flips(Path file, Part part, int count, Random random) {
        var positions = new ArrayList<>(files.get(file).get(part).stream().boxed().toList());
        Collections.shuffle(positions, random);
        List<List<Flip>> ofBytes = new ArrayList<>();
        for (int at : positions.subList(0, Math.min(count, positions.size()))) {
            List<Integer> bits = new ArrayList<>(IntStream.range(0, Byte.SIZE).boxed().toList());
            Collections.shuffle(bits, random);
            if (part == Part.HEADER_OR_FOOTER) {
                // Ones first: a smaller count or length hides rows, while a larger one fails.
                bits.sort(Comparator.comparing(bit -> (contents.get(file)[at] >> bit & 1) == 0));
            }
            ofBytes.add(bits.stream().map(bit -> new Flip(file, at, bit)).toList());
        }
        return inTurns(ofBytes, count);
    }

    private static List<Flip> inTurns(List<List<Flip>> lists, int count) {
        return IntStream.range(0, count).boxed().flatMap(turn -> lists.stream()
                .filter(list -> turn < list.size()).map(list -> list.get(turn)))
                .limit(count).toList();
    }
}
