package kv.store.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Set;
import kv.api.spi.storage.Table;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.bolt.EngineLoader;
import kv.store.index.IndexRoot;
import kv.store.memory.MemoryPlan;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.KeyValueCodec.Stamp;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;
import org.junit.jupiter.api.Test;

class LoadingIndexBuilderTest {

    private static final MemoryPlan PLAN = new MemoryPlan(2L << 30, 1L << 30, 1);
    private static final int NEWEST = 12;
    private static final int KEYS = 4;

    private final HeapEngine engine = new HeapEngine(HeapState.EMPTY);

    /// Every third revision is a deletion, including the compact revision.
    @Test
    void equalThoseThatAreReadFromTheEngine() {
        LoadingIndexBuilder keys = new LoadingIndexBuilder(PLAN);
        EngineLoader loader = new EngineLoader(engine, keys::addRow);
        loader.row(Table.META, MetaRows.key(MetaRows.FINISHED_COMPACT_REVISION),
                RevisionKey.of(3, 0));
        for (int main = 2; main <= NEWEST; main++) {
            boolean deleted = main % 3 == 0;
            loader.row(Table.KEY, RevisionKey.of(main, 0, deleted), KeyValueCodec.encode(key(main),
                    deleted ? Stamp.TOMBSTONE : new Stamp(main, main, 1, 7), ByteString.EMPTY));
        }
        loader.finish(new EngineLoader.Contents(Set.of(), List.of(), 1));
        PrebuiltKeyIndex loaded = keys.finish();
        assertEquals(NEWEST, loaded.revision());
        IndexRoot built = loaded.index().publish();
        IndexRoot read = Restored.sequentially(engine, PLAN).index().publish();
        for (int main = 2; main <= NEWEST; main++) {
            byte[] key = key(main);
            assertEquals(read.newest(key, main), built.newest(key, main));
        }
    }

    /// An index that is built later is built after the old one was dropped, which is too late to
    /// refuse invalid rows.
    @Test
    void areCheckedAlsoIfTheirIndexIsBuiltLater() {
        EngineLoader loader = new EngineLoader(engine);
        for (byte[] invalid : List.of(new byte[3], RevisionKey.of(-1, 0))) {
            assertThrows(IllegalArgumentException.class,
                    () -> loader.row(Table.KEY, invalid, new byte[0]));
        }
    }

    private static byte[] key(int main) {
        return new byte[] {(byte) (main % KEYS)};
    }
}
