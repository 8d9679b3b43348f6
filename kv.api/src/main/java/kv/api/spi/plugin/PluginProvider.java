package kv.api.spi.plugin;

import java.util.List;

/// A plugin of any kind. A plugin implements the interface of its kind, which extends this one.
///
/// Each server creates its own instance. The constructor should do nothing, because plugins that
/// are not used are created too. One that is [AutoCloseable] and has been initialized is closed
/// when everything else has stopped.
public interface PluginProvider {

    /// The plugin's name in flags and messages: lower-case letters, digits and dashes. An installed
    /// plugin replaces an included one of the same kind and name.
    String name();

    /// The settings that `--plugin-option NAME.KEY=VALUE` may give. Any other key, and any invalid
    /// value, ends the start.
    ///
    /// A plugin that has a setting without a default is left out until one of its settings is
    /// given.
    default List<Setting<?>> settings() {
        return List.of();
    }

    /// Initializes the plugin. Called once before the plugin is first used, and not at all if it is
    /// left out. An exception aborts the start.
    default void initialize(PluginContext context) {
        // a plugin that needs its context keeps it
    }
}
