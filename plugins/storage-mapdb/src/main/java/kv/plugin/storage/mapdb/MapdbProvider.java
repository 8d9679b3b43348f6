package kv.plugin.storage.mapdb;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import kv.api.process.ResourceShortage;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.DamagedStorage;
import kv.api.spi.storage.EmptyEngine;
import kv.api.spi.storage.EngineSizes;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.plugin.storage.mapdb.pages.PageFiles;
import kv.plugin.storage.mapdb.pages.Pages;
import org.mapdb.DBException;

/// Opens a directory as a MapDB store on journaled pages. MapDB's hash library tries to load native
/// code and works without it if native access is denied.
public final class MapdbProvider implements StorageProvider {

    private static final Duration COPY_INTERVAL = Duration.ofSeconds(20);

    @Override
    public String name() {
        return "mapdb";
    }

    @Override
    public Set<Capability> capabilities() {
        return EnumSet.of(
                Capability.DURABLE,
                Capability.PREFIX_WITHOUT_SYNC,
                Capability.EXACT_SIZES);
    }

    @Override
    public boolean acceptsDirectoryAlias() {
        return true;
    }

    @Override
    public StorageEngine open(Path directory, StorageOptions given) {
        return open(directory, given, COPY_INTERVAL);
    }

    /// @param copyInterval how often a thread checks whether the store should be copied
    StorageEngine open(Path directory, StorageOptions given, Duration copyInterval) {
        StorageOptions options = EngineSizes.apply(given);
        options.requireNoSettings(name());
        PageFiles files = PageFiles.in(directory);
        return opened(directory, () -> new MapdbEngine(directory, options,
                journalBytes -> files.exists()
                        ? MapStore.open(Pages.open(files, journalBytes), files)
                        : create(files, journalBytes)).copyInBackground(copyInterval));
    }

    @Override
    public Optional<StorageEngine> openReadOnly(Path directory, StorageOptions given) {
        StorageOptions options = EngineSizes.apply(given);
        options.requireNoSettings(name());
        PageFiles files = PageFiles.in(directory);
        if (!files.exists()) {
            return Optional.of(new EmptyEngine());
        }
        return Optional.of(opened(directory, () -> new MapdbEngine(directory, options,
                journalBytes -> MapStore.open(Pages.openReadOnly(files), files))));
    }

    private static StorageEngine opened(Path directory, Supplier<StorageEngine> opening) {
        try {
            return opening.get();
        } catch (DBException e) {
            String store = "the MapDB store in " + directory;
            throw ResourceShortage.in(e).isPresent()
                    ? new StorageException(store + " cannot be opened: " + e.getMessage(), e)
                    : new DamagedStorage(store + " is damaged: " + e.getMessage(), e);
        }
    }

    private static MapStore create(PageFiles files, long journalBytes) {
        MapStore store = MapStore.create(files, journalBytes);
        store.complete();
        store.takeOver();
        return store;
    }
}
