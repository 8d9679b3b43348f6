package kv.tck;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;

/// Opens a [SegmentEngine]. It requires the setting `fault`, so any conformance test that does not
/// pass the engine's settings fails.
public final class SegmentProvider implements StorageProvider {

    private final Set<Capability> capabilities = EnumSet.of(Capability.DURABLE,
            Capability.PREFIX_WITHOUT_SYNC, Capability.ONLINE_DEFRAGMENT, Capability.EXACT_SIZES);

    @Override
    public String name() {
        return "segments";
    }

    /// Returns the mutable set of capabilities, which tests change.
    @Override
    public Set<Capability> capabilities() {
        return capabilities;
    }

    @Override
    public StorageEngine open(Path directory, StorageOptions options) {
        if (!options.settings().keySet().equals(Set.of("fault"))) {
            throw new StorageException("wrong settings: " + options.settings(), null);
        }
        return new SegmentEngine(directory, EngineFault.valueOf(options.settings().get("fault")));
    }
}
