package kv.tck;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;

/// A storage engine that is correct except for one planted [EngineFault]. It keeps its rows in a
/// map, which each commit copies. Each sync writes the changes since the previous sync to a new
/// file.
final class SegmentEngine implements StorageEngine {

    private static final Set<Path> OPEN_DIRECTORIES = ConcurrentHashMap.newKeySet();

    private final Path directory;
    private final EngineFault fault;
    private final SegmentFiles files;
    private final ByteArrayOutputStream unsynced = new ByteArrayOutputStream();
    private volatile State state = new State(CommitPoint.NONE);
    private volatile CompletableFuture<Integer> defragmented = CompletableFuture.completedFuture(0);
    private volatile boolean closed;
    private long peakBytes;

    SegmentEngine(Path directory, EngineFault fault) {
        this.directory = directory;
        this.fault = fault;
        if (fault == EngineFault.HIDES_NATIVE_CODE) {
            try {
                System.loadLibrary("kvd-absent");
            } catch (UnsatisfiedLinkError absent) {
                // Java checks the right to load a library before it looks for it.
            }
        }
        files = new SegmentFiles(directory, fault);
        files.read(segment -> {
            state = state.copy(new CommitPoint(segment.getLong(), segment.getLong()));
            while (segment.hasRemaining()) {
                state.change(segment.get() == 1, readField(segment), readField(segment));
            }
        });
        if (!OPEN_DIRECTORIES.add(directory) && fault != EngineFault.TAKES_NO_LOCK) {
            throw new StorageException(directory + " is in use", null);
        }
    }

    @Override
    public CommitPoint lastCommit() {
        return state.point();
    }

    @Override
    public synchronized void commit(WriteBatch batch) {
        defragmented.join();
        if (batch.sequence() != lastCommit().sequence() + 1
                && fault != EngineFault.ACCEPTS_A_BATCH_TWICE) {
            throw new IllegalArgumentException("out of order");
        }
        State next = state.copy(new CommitPoint(batch.sequence(), batch.consistentIndex()));
        batch.forEach(next);
        state = next;
    }

    @Override
    public CommitPoint sync() {
        CommitPoint point = lastCommit();
        files.add(ByteBuffer.allocate(16 + unsynced.size()).putLong(point.sequence())
                .putLong(point.consistentIndex()).put(unsynced.toByteArray()).array());
        unsynced.reset();
        return point;
    }

    @Override
    public byte[] get(Table table, byte[] key) {
        return state.get(table, key);
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        state.scan(table, from, to, visitor);
    }

    @Override
    public StorageSnapshot snapshot() {
        requireOpen();
        return state;
    }

    @Override
    public Sizes sizes() {
        requireOpen();
        long bytes = state.rows.values().stream().mapToLong(value -> value.length).sum();
        peakBytes = Math.max(peakBytes, bytes);
        return switch (fault) {
            case REPORTS_ONE_BYTE -> new Sizes(1, 1);
            case COUNTS_DELETED_ROWS -> new Sizes(peakBytes, peakBytes);
            default -> new Sizes(peakBytes, bytes);
        };
    }

    @Override
    public void defragment() {
        if (fault == EngineFault.BLOCKS_WHILE_IT_DEFRAGMENTS) {
            // Block commits with a future, not with the monitor: a loop of commits would keep this
            // thread from getting the monitor for a long time.
            defragmented = new CompletableFuture<>();
            defragmented.completeOnTimeout(0, 150, TimeUnit.MILLISECONDS).join();
        }
    }

    @Override
    public void verify() {
        requireOpen();
    }

    @Override
    public void close() {
        closed = true;
        OPEN_DIRECTORIES.remove(directory);
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("closed");
        }
    }

    private static byte[] readField(ByteBuffer segment) {
        byte[] bytes = new byte[Math.min(segment.getInt(), segment.remaining())];
        segment.get(bytes);
        return bytes;
    }

    private static byte[] key(int table, byte[] key) {
        return ByteBuffer.allocate(1 + key.length).put((byte) table).put(key).array();
    }

    /// The rows after a commit. The first byte of a key is its table.
    private final class State implements StorageSnapshot, WriteBatch.Visitor {

        private final NavigableMap<byte[], byte[]> rows;
        private final CommitPoint point;

        State(CommitPoint point) {
            this(point, new TreeMap<>(Arrays::compareUnsigned));
        }

        State(CommitPoint point, NavigableMap<byte[], byte[]> rows) {
            this.point = point;
            this.rows = rows;
        }

        State copy(CommitPoint next) {
            return new State(next, new TreeMap<>(rows));
        }

        /// Puts the value `other` at `key`, or deletes the rows from `key` up to `other`.
        void change(boolean put, byte[] key, byte[] other) {
            if (put) {
                rows.put(key, other);
            } else {
                rows.subMap(key, other).clear();
            }
        }

        private void record(boolean put, byte[] key, byte[] other) {
            change(put, key, other);
            unsynced.writeBytes(ByteBuffer.allocate(9 + key.length + other.length)
                    .put((byte) (put ? 1 : 0)).putInt(key.length).put(key)
                    .putInt(other.length).put(other).array());
        }

        @Override
        public void put(Table table, Slice key, Slice value) {
            record(true, key(table.ordinal(), key.toBytes()), value.toBytes());
        }

        @Override
        public void delete(Table table, Slice key) {
            deleteRange(table, key, Slice.of(Arrays.copyOf(key.toBytes(), key.length() + 1)));
        }

        @Override
        public void deleteRange(Table table, Slice from, Slice to) {
            record(false, key(table.ordinal(), from.toBytes()), key(table.ordinal(), to.toBytes()));
        }

        @Override
        public CommitPoint point() {
            requireOpen();
            return point;
        }

        @Override
        public byte[] get(Table table, byte[] key) {
            requireOpen();
            byte[] value = rows.get(key(table.ordinal(), key));
            return value == null ? null : value.clone();
        }

        @Override
        public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
            requireOpen();
            byte[] end = to == null
                    ? key(table.ordinal() + 1, new byte[0]) : key(table.ordinal(), to);
            for (var row : rows.tailMap(key(table.ordinal(), from)).entrySet()) {
                byte[] key = row.getKey();
                if (Arrays.compareUnsigned(key, end) >= 0 || !visitor.row(
                        Arrays.copyOfRange(key, 1, key.length), row.getValue().clone())) {
                    return;
                }
            }
        }

        @Override
        public void close() {
            // The garbage collector frees the rows.
        }
    }
}
