package kv.plugin.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.file.Path;
import java.util.Random;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;
import kv.tck.RecordedBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LargeBatchTest {

    /// A batch that reports a larger size than an array can have.
    private record Large(RecordedBatch content) implements WriteBatch {

        @Override
        public long sequence() {
            return content.sequence();
        }

        @Override
        public long consistentIndex() {
            return content.consistentIndex();
        }

        @Override
        public long sizeBytes() {
            return 1L << 32;
        }

        @Override
        public void forEach(Visitor visitor) {
            content.forEach(visitor);
        }
    }

    @Test
    void isCommittedLikeAnyOther(@TempDir Path directory) {
        RecordedBatch first = RecordedBatch.after(CommitPoint.NONE)
                .put(Table.KEY, "a", "1").put(Table.KEY, "b", "1").put(Table.META, "m", "1");
        RecordedBatch second = RecordedBatch.after(first.point())
                .put(Table.KEY, "c", "2").delete(Table.META, new byte[] {'m'})
                .deleteRange(Table.KEY, new byte[] {'a'}, new byte[] {'b'});
        try (StorageEngine engine = open(directory)) {
            engine.commit(first);
            engine.commit(new Large(second));
        }
        try (StorageEngine engine = open(directory)) {
            assertEquals(second.point(), engine.lastCommit());
            assertNull(engine.get(Table.KEY, new byte[] {'a'}));
            assertArrayEquals(new byte[] {'1'}, engine.get(Table.KEY, new byte[] {'b'}));
            assertArrayEquals(new byte[] {'2'}, engine.get(Table.KEY, new byte[] {'c'}));
            assertNull(engine.get(Table.META, new byte[] {'m'}));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {
        30_000, 300_000, LargeBatch.RowBuffer.MAX_BYTES - 1, LargeBatch.RowBuffer.MAX_BYTES})
    void keepsLargeValuesBesideEmptyAndShortOnes(int size, @TempDir Path directory) {
        byte[] value = new byte[size];
        new Random(1).nextBytes(value);
        try (StorageEngine engine = open(directory)) {
            engine.commit(RecordedBatch.after(CommitPoint.NONE).put(Table.KEY, "a", "1")
                    .put(Table.KEY, new byte[] {'b'}, value).put(Table.KEY, "cc", ""));
            assertArrayEquals(new byte[] {'1'}, engine.get(Table.KEY, new byte[] {'a'}));
            assertArrayEquals(value, engine.get(Table.KEY, new byte[] {'b'}));
            assertArrayEquals(new byte[0], engine.get(Table.KEY, new byte[] {'c', 'c'}));
        }
    }

    private static StorageEngine open(Path directory) {
        return new RocksProvider().open(directory, StorageOptions.small());
    }
}
