package kv.plugin.storage.mapdb;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;

/// Copies a store to its next pair of files, without the free space, in steps between commits.
///
/// The copy gets each commit too. So a row in the copy is always current, whether a step or a
/// commit has written it last. Guarded by the engine's lock for changes.
final class StoreCopy {

    /// Lets a row count for more than its bytes, so that a step of tiny rows is short too.
    private static final int ROW_COST_BYTES = 32;

    private final MapStore source;
    private final MapStore target;
    private final long flushBytes;
    private final Queue<Table> remainingTables = new ArrayDeque<>(List.of(Table.values()));
    private byte[] nextKey = {};
    private long remainingStepBytes;
    private long freedBytes;

    /// @param flushBytes the size of changed pages at which they are written to the file
    StoreCopy(MapStore source, long flushBytes) {
        this.source = source;
        this.target = source.createNext();
        this.flushBytes = flushBytes;
    }

    /// Repeats a commit of the source.
    void commit(WriteBatch batch) {
        long unusedBytes = target.unusedPageBytes();
        target.tables().apply(batch);
        freedBytes += Math.max(0, target.unusedPageBytes() - unusedBytes);
        target.flushIfChanged(flushBytes);
    }

    /// The unused bytes that another copy would have too, because no commit has caused them.
    long overheadBytes() {
        return Math.max(0, target.unusedPageBytes() - freedBytes);
    }

    /// Copies the next rows, and at least one.
    ///
    /// @return whether all rows have been copied
    boolean runStep(long bytes) {
        remainingStepBytes = bytes;
        while (remainingStepBytes > 0 && !remainingTables.isEmpty()) {
            source.tables().scan(remainingTables.element(), nextKey, null, this::copyRow);
            if (remainingStepBytes > 0) {
                remainingTables.remove();
                nextKey = new byte[0];
            }
        }
        return remainingTables.isEmpty();
    }

    private boolean copyRow(byte[] key, byte[] value) {
        nextKey = Arrays.copyOf(key, key.length + 1);
        target.tables().put(remainingTables.element(), key, value);
        target.flushIfChanged(flushBytes);
        remainingStepBytes -= key.length + value.length + ROW_COST_BYTES;
        return remainingStepBytes > 0;
    }

    /// About how much the files of the copy will still grow.
    long remainingBytes() {
        return Math.max(0, source.sizes().inUseBytes() - target.sizes().inUseBytes());
    }

    /// Makes the finished copy durable, and returns it for [MapStore#takeOver].
    MapStore complete() {
        target.tables().point(source.point());
        target.complete();
        return target;
    }

    void close() {
        target.close();
    }
}
