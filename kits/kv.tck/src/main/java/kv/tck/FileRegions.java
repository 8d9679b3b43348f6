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

/// Divides an engine's files into regions, such as keys, values and headers, by searching them for
/// the [RecognizableRows]. The damage test then flips as many bits in each region as in the values,
/// which fill most of the files. A wrong guess only wastes a flip. Confined to one thread.
final class FileRegions {

    /// Assumed size of the metadata next to a key or value, and of a file's header or footer.
    private static final int FIELD_BYTES = 16;
    private static final int HEADER_BYTES = 48;
    /// Number of consecutive random bytes that identify a key or value in a file.
    private static final int MARKER_BYTES = 6;

    /// The presumed purpose of a byte in an engine's file. A byte may be in several regions.
    enum Region {
        /// A byte that an empty commit has set to its sequence or its consistent index.
        COMMIT_POINT,
        /// Any other byte that an empty commit changes, such as a commit point in another encoding.
        COMMIT_RECORD,
        KEY,
        /// A copy of a key that no value follows.
        INDEX_KEY,
        /// Metadata next to a key or value: lengths, table ids, pointers.
        ROW_FIELD,
        HEADER_OR_FOOTER,
        /// Metadata far from any key or value: offsets, filters, lists of files.
        STRUCTURE,
        VALUE,
        LARGE_VALUE
    }

    record BitFlip(Path file, int position, int bit) {
    }

    private final Map<Long, Region> regionsByMarker = new HashMap<>();
    private final Map<Path, Map<Region, BitSet>> regionsByFile = new TreeMap<>();
    private final Map<Path, byte[]> contents = new HashMap<>();

    FileRegions(RecognizableRows rows) {
        for (Table table : Table.values()) {
            for (RecognizableRows.Row row : rows.inTable(table)) {
                addMarkers(row.key(), row.key().length - RecognizableRows.RANDOM_KEY_BYTES,
                        Region.KEY);
                addMarkers(row.value(), 0, row.value().length == RecognizableRows.LARGE_VALUE_BYTES
                        ? Region.LARGE_VALUE : Region.VALUE);
            }
        }
    }

    private void addMarkers(byte[] bytes, int from, Region part) {
        for (int at = from; at + MARKER_BYTES <= bytes.length; at++) {
            regionsByMarker.put(markerAt(bytes, at), part);
        }
    }

    private static long markerAt(byte[] bytes, int at) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return (long) buffer.getInt(at) << Character.SIZE | buffer.getChar(at + Integer.BYTES);
    }

    /// @param before the file's content before the last commit, which had no rows; empty for a new
    ///     file
    void add(Path file, byte[] bytes, byte[] before) {
        Map<Region, BitSet> parts = new EnumMap<>(Region.class);
        for (Region part : Region.values()) {
            parts.put(part, new BitSet());
        }
        BitSet rows = findRows(bytes, parts);
        for (int at = rows.nextClearBit(0); at < bytes.length; at = rows.nextClearBit(at + 1)) {
            if (bytes[at] == 0) {
                continue; // a zero byte may be unused space
            }
            boolean apart = rows.get(Math.max(0, at - FIELD_BYTES), at + FIELD_BYTES).isEmpty();
            parts.get(apart ? Region.STRUCTURE : Region.ROW_FIELD).set(at);
            if (at < HEADER_BYTES || at >= bytes.length - HEADER_BYTES) {
                parts.get(Region.HEADER_OR_FOOTER).set(at);
            }
            if (at >= before.length || before[at] != bytes[at]) {
                boolean number = bytes[at] == RecognizableRows.LAST_COMMIT.sequence()
                        || bytes[at] == RecognizableRows.LAST_COMMIT.consistentIndex();
                parts.get(number ? Region.COMMIT_POINT : Region.COMMIT_RECORD).set(at);
            }
        }
        regionsByFile.put(file, parts);
        contents.put(file, bytes);
    }

    /// Assigns the bytes of keys and values to their regions, and returns all their positions.
    private BitSet findRows(byte[] bytes, Map<Region, BitSet> parts) {
        BitSet rows = new BitSet();
        long nextValue = Long.MAX_VALUE;
        for (int at = bytes.length - MARKER_BYTES; at >= 0; at--) {
            Region part = regionsByMarker.get(markerAt(bytes, at));
            if (part == null) {
                continue;
            }
            if (part != Region.KEY) {
                nextValue = at;
            } else if (nextValue - at > RecognizableRows.RANDOM_KEY_BYTES + FIELD_BYTES) {
                part = Region.INDEX_KEY;
            }
            parts.get(part).set(at, at + MARKER_BYTES);
            rows.set(at, at + MARKER_BYTES);
        }
        return rows;
    }

    /// Chooses up to `count` different bit flips in a region, round-robin over the files, however
    /// small a file is.
    List<BitFlip> chooseFlips(Region part, int count, Random random) {
        List<List<BitFlip>> ofFiles = new ArrayList<>();
        regionsByFile.keySet().forEach(file -> ofFiles.add(chooseFlips(file, part, count, random)));
        Collections.shuffle(ofFiles, random);
        return interleave(ofFiles, count);
    }

    /// Chooses bit flips in one file. No byte gets a second flip before every byte of the region
    /// has had one.
    private List<BitFlip> chooseFlips(Path file, Region part, int count, Random random) {
        var positions =
                new ArrayList<>(regionsByFile.get(file).get(part).stream().boxed().toList());
        Collections.shuffle(positions, random);
        List<List<BitFlip>> ofBytes = new ArrayList<>();
        for (int at : positions.subList(0, Math.min(count, positions.size()))) {
            List<Integer> bits = new ArrayList<>(IntStream.range(0, Byte.SIZE).boxed().toList());
            Collections.shuffle(bits, random);
            if (part == Region.HEADER_OR_FOOTER) {
                // Flip set bits first: a smaller count or length silently hides rows, while a
                // larger one causes an error.
                bits.sort(Comparator.comparing(bit -> (contents.get(file)[at] >> bit & 1) == 0));
            }
            ofBytes.add(bits.stream().map(bit -> new BitFlip(file, at, bit)).toList());
        }
        return interleave(ofBytes, count);
    }

    private static List<BitFlip> interleave(List<List<BitFlip>> lists, int count) {
        return IntStream.range(0, count).boxed().flatMap(turn -> lists.stream()
                .filter(list -> turn < list.size()).map(list -> list.get(turn)))
                .limit(count).toList();
    }
}
