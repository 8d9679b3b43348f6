package kv.plugin.storage.heap;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.EmptyEngine;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;

/// Creates heap engines. Each one starts empty and ignores the directory and the memory options.
public final class HeapProvider implements StorageProvider {

    @Override
    public String name() {
        return "heap";
    }

    @Override
    public Set<Capability> capabilities() {
        return EnumSet.of(
                Capability.PREFIX_WITHOUT_SYNC,
                Capability.ONLINE_DEFRAGMENT,
                Capability.EXACT_SIZES);
    }

    @Override
    public StorageEngine open(Path directory, StorageOptions options) {
        options.requireNoSettings(name());
        return new HeapEngine(HeapState.EMPTY);
    }

    @Override
    public Optional<StorageEngine> openReadOnly(Path directory, StorageOptions options) {
        options.requireNoSettings(name());
        return Optional.of(new EmptyEngine());
    }
}
