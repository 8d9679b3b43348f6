package kv.store.index;

import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.Predicate;
import kv.store.file.CheckedFile;

/// The older versions of a key that were moved out of its [Leaf], because there were too many. They
/// are kept in chunks, oldest first, so no array size limits a key's history and no change copies
/// the whole history. Immutable.
final class OldVersions {

    /// Maximum number of versions in a chunk, and of one key in a freshly packed leaf.
    static final int MAX_CHUNK_VERSIONS = 2048;

    /// The empty instance, for the many keys whose versions all fit into their leaf.
    static final OldVersions NONE = new OldVersions(new Chunk[0], 0);

    /// The heap that a chunk takes apart from its records.
    private static final int CHUNK_OVERHEAD_BYTES = 48;
    private static final byte[] NO_RECORDS = {};

    private final Chunk[] chunks;
    private final long heapBytes;

    /// @param bytes records of [Versions], of which the oldest is at offset 0
    /// @param newestOffset offset of the newest record
    private record Chunk(byte[] bytes, int newestOffset) {

        long heapBytes() {
            return CHUNK_OVERHEAD_BYTES + bytes.length;
        }
    }

    private OldVersions(Chunk[] chunks, long heapBytes) {
        this.chunks = chunks;
        this.heapBytes = heapBytes;
    }

    private static OldVersions of(Chunk... chunks) {
        return chunks.length == 0 ? NONE
                : new OldVersions(chunks, Arrays.stream(chunks).mapToLong(Chunk::heapBytes).sum());
    }

    long heapBytes() {
        return heapBytes;
    }

    /// Returns these versions plus a new chunk with a copy of the given, newer records.
    ///
    /// @param oldest offset of the first record, which has no previous version
    /// @param newest offset of the last record
    /// @param end offset after the last record
    OldVersions withChunk(byte[] records, int oldest, int newest, int end) {
        Chunk added = new Chunk(Arrays.copyOfRange(records, oldest, end), newest - oldest);
        Chunk[] more = Arrays.copyOf(chunks, chunks.length + 1);
        more[chunks.length] = added;
        return new OldVersions(more, heapBytes + added.heapBytes());
    }

    /// The newest version at or before a revision, which may be a tombstone; null if there is none.
    Hit newestAt(long revision, byte[] key) {
        int found = chunkIndexAt(revision);
        if (found < 0) {
            return null;
        }
        Chunk chunk = chunks[found];
        return Versions.read(
                chunk.bytes, Versions.newestAt(chunk.bytes, chunk.newestOffset, revision), key);
    }

    /// Reads the versions without their key, the newest first, until `action` returns false.
    void forEachWhile(Predicate<Hit> action) {
        int i = chunks.length - 1;
        while (i >= 0 && Versions.forEachWhile(chunks[i].bytes, chunks[i].newestOffset, action)) {
            i--;
        }
    }

    /// Returns the chunks that remain readable after a compaction at this revision; this instance
    /// if all do.
    OldVersions afterCompaction(long compacted) {
        int first = chunkIndexAt(compacted);
        return first <= 0 ? this : of(Arrays.copyOfRange(chunks, first, chunks.length));
    }

    /// The records of the chunk with the newest version at or before a revision, which must not be
    /// changed; empty if there is no such version.
    byte[] lastChunk(long revision) {
        int found = chunkIndexAt(revision);
        return found < 0 ? NO_RECORDS : chunks[found].bytes;
    }

    /// The offset, within [#lastChunk], of the newest version at or before a revision.
    int offsetInLastChunk(long revision) {
        Chunk chunk = chunks[chunkIndexAt(revision)];
        return Versions.newestAt(chunk.bytes, chunk.newestOffset, revision);
    }

    /// Returns the chunks before [#lastChunk].
    OldVersions beforeLastChunk(long revision) {
        return of(Arrays.copyOf(chunks, chunkIndexAt(revision)));
    }

    /// The position of the last chunk that begins at or before a revision; -1 if there is none.
    private int chunkIndexAt(long revision) {
        int low = 0;
        int high = chunks.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Versions.main(chunks[middle].bytes, 0) <= revision) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    /// Writes the versions in the [IndexFormat].
    void save(DataOutput out) throws IOException {
        out.writeInt(chunks.length);
        for (Chunk chunk : chunks) {
            out.writeInt(chunk.bytes.length);
            out.writeInt(chunk.newestOffset);
            out.write(chunk.bytes);
        }
    }

    /// Reads what [#save] has written.
    static OldVersions load(DataInputStream in) throws IOException {
        Chunk[] chunks = new Chunk[CheckedFile.readSize(in)];
        for (int i = 0; i < chunks.length; i++) {
            chunks[i] = new Chunk(new byte[CheckedFile.readSize(in)], in.readInt());
            in.readFully(chunks[i].bytes);
        }
        return of(chunks);
    }
}
