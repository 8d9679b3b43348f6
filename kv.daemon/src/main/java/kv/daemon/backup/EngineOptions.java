package kv.daemon.backup;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.store.memory.MemoryPlan;
import picocli.CommandLine.Option;

/// The flags for storage engines, which are the same as those of the server. There is no flag that
/// selects the engine, because the data directory records which one it uses.
public final class EngineOptions {

    @Option(names = "--plugin-dir", paramLabel = "DIR",
            description = "directory with additional plugins")
    private Optional<Path> plugins = Optional.empty();

    @Option(names = "--storage-option", paramLabel = "NAME=VALUE", split = ",",
            description = "settings of the storage engine, as for the server")
    private Map<String, String> settings = Map.of();

    StorageProvider provider(String engine, Providers providers) {
        return providers.storage(engine, plugins);
    }

    /// The settings with which the engine is opened.
    public StorageOptions options() {
        return MemoryPlan.ofProcess().engineOptions(settings);
    }
}
