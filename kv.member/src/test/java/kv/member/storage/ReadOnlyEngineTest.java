package kv.member.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.api.spi.storage.WriteBatch;
import kv.plugin.storage.rocksdb.RocksProvider;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.wal.WalDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadOnlyEngineTest {

    private static final StorageProvider ENGINE = new RocksProvider();

    @TempDir
    Path data;
    @TempDir
    Path scratch;

    /// A plugin that was written before engines could be opened read-only.
    private record OldPlugin(String name, Set<Capability> capabilities) implements StorageProvider {

        @Override
        public StorageEngine open(Path directory, StorageOptions options) {
            return ENGINE.open(directory, options);
        }
    }

    private record EmptyBatch(long sequence, long consistentIndex, long sizeBytes)
            implements WriteBatch {

        @Override
        public void forEach(Visitor visitor) {
        }
    }

    /// Opening RocksDB for writing would create a new manifest.
    private void assertReads(StorageProvider provider, int copies) throws IOException {
        Path place = Files.createDirectories(data.resolve("member/rocksdb"));
        try (StorageEngine engine = ENGINE.open(place, StorageOptions.small())) {
            engine.commit(new EmptyBatch(1, 5, 0));
        }
        List<String> before = DiskFiles.INSTANCE.list(place);
        try (DataDirectory directory = DataDirectory.openReadOnly(DiskFiles.INSTANCE, data);
                ReadOnlyEngine read = ReadOnlyEngine.open(directory, provider,
                        StorageOptions.small(),
                        WalDirectory.of(DiskFiles.INSTANCE, directory.walDirectory()), scratch)) {
            assertEquals(new CommitPoint(1, 5), read.engine().lastCommit());
            assertEquals(copies, DiskFiles.INSTANCE.list(scratch).size());
        }
        assertEquals(before, DiskFiles.INSTANCE.list(place));
        assertEquals(List.of("member"), DiskFiles.INSTANCE.list(data));
        assertEquals(List.of(), DiskFiles.INSTANCE.list(scratch));
    }

    @Test
    void readsInPlace() throws IOException {
        assertReads(ENGINE, 0);
    }

    @Test
    void readsTheEngineOfAnOldPluginFromATemporaryCopy() throws IOException {
        assertReads(new OldPlugin(ENGINE.name(), ENGINE.capabilities()), 1);
    }
}
