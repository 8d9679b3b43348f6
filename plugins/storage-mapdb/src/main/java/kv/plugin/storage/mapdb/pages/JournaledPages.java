package kv.plugin.storage.mapdb.pages;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/// The pages in the journal of a read-only store, which cannot write them to its page file. They
/// are read through a memory mapping, because a journal may be larger than the free heap. Filled by
/// the thread that opens the store; afterwards any thread may read.
final class JournaledPages implements AutoCloseable {

    private final Map<Integer, Long> offsets = new HashMap<>();
    private final Arena arena = Arena.ofShared();
    private MemorySegment journal;

    /// Adds the pages of a record, which replace those of earlier records.
    void add(Journal.Entries entries) {
        for (int i = 0; i < entries.numbers().length; i++) {
            offsets.put(entries.numbers()[i], entries.offsets()[i]);
        }
    }

    void map(Path path) {
        try (FileChannel channel = FileChannel.open(path)) {
            journal = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena);
        } catch (IOException e) {
            throw Damage.failed(path, e);
        }
    }

    boolean contains(int page) {
        return offsets.containsKey(page);
    }

    void copy(int page, int at, byte[] into, int position, int length) {
        long offset = offsets.get(page);
        if (offset < 0) {
            Arrays.fill(into, position, position + length, (byte) 0);
        } else {
            MemorySegment.copy(journal, JAVA_BYTE, offset + at, into, position, length);
        }
    }

    @Override
    public void close() {
        arena.close();
    }
}
