package kv.plugin.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.api.spi.storage.Table;
import kv.plugin.storage.mapdb.pages.PageFiles;
import kv.tck.RecordedBatch;
import kv.tck.StorageEngineContract;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class MapdbEngineTest extends StorageEngineContract {

    private static final long BUFFER_BYTES = 1 << 20;

    @Override
    protected StorageProvider provider() {
        return new MapdbProvider();
    }

    @Test
    void aFailedDefragmentationChangesNothing(@TempDir Path place) throws IOException {
        try (StorageEngine engine = provider().open(place, StorageOptions.small())) {
            Path inTheWay = Files.createDirectory(place.resolve("pages-2.new"));
            StorageException refused =
                    assertThrows(StorageException.class, engine::defragment);
            assertTrue(refused.getMessage().contains(inTheWay.toString()), refused.getMessage());
            assertEquals(CommitPoint.NONE, engine.sync());
            engine.defragment();
            assertTrue(Files.exists(place.resolve("pages-2")));
        }
    }

    @Test
    void doesNotCountDeletedRowsAsInUse(@TempDir Path place) {
        byte[] key = {1};
        try (StorageEngine engine = provider().open(place, StorageOptions.small())) {
            engine.commit(RecordedBatch.after(engine.lastCommit())
                    .put(Table.KEY, key, new byte[10 << 20]));
            engine.sync();
            assertTrue(engine.sizes().inUseBytes() > 10 << 20);
            engine.commit(RecordedBatch.after(engine.lastCommit()).delete(Table.KEY, key));
            engine.sync();
            assertTrue(engine.sizes().inUseBytes() < 4 << 20, () -> engine.sizes().toString());
        }
    }

    @Test
    void readersContinueOnTheRewrittenStore(@TempDir Path place) {
        MapStore old = MapStore.create(PageFiles.in(place), BUFFER_BYTES);
        old.complete();
        old.takeOver();
        var rewriter = new StoreRewriter(old, BUFFER_BYTES, () -> Long.MAX_VALUE);
        assertThrows(IllegalStateException.class, () -> rewriter.copyAll(() -> true), "closing");
        MapStore next = rewriter.copyAll(() -> false);
        next.takeOver();
        old.close();
        assertNull(old.view());
        next.view().release();
        next.close();
    }
}
