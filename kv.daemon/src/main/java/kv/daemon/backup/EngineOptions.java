package kv.daemon.backup;

import java.util.List;
import java.util.Map;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.member.config.PluginConfig;
import kv.store.memory.MemoryPlan;
import picocli.CommandLine.Option;

/// The flags for storage engines, which are the same as those of the server. There is no flag that
/// selects the engine, because the data directory records which one it uses.
public final class EngineOptions {

    @Option(names = "--plugin-dir", paramLabel = "DIR",
            description = "directory with additional plugins")
    private String plugins = "";

    @Option(names = "--plugin-option", paramLabel = "NAME.KEY=VALUE",
            description = "settings of plugins, as for the server")
    private List<String> pluginOptions = List.of();

    @Option(names = "--disable-plugin", paramLabel = "NAME", split = ",",
            description = "plugins that are not used, as for the server")
    private List<String> disabled = List.of();

    @Option(names = "--storage-option", paramLabel = "NAME=VALUE", split = ",",
            description = "settings of the storage engine, as for the server")
    private Map<String, String> settings = Map.of();

    /// Finds the plugin of the storage engine with this name.
    public StorageProvider provider(String engine, Providers providers) {
        return providers.storage(engine, plugins());
    }

    /// The settings with which plugins are loaded.
    public PluginConfig plugins() {
        return PluginConfig.of(plugins,
                PluginConfig.split(String.join(PluginConfig.SEPARATOR, pluginOptions)), disabled);
    }

    /// The settings with which the engine is opened.
    public StorageOptions options() {
        return MemoryPlan.ofProcess().engineOptions(settings);
    }
}
