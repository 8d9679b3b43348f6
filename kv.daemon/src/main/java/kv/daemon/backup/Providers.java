package kv.daemon.backup;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.storage.StorageProvider;
import kv.member.config.PluginConfig;
import kv.server.plugin.PluginCatalog;

/// Gives the commands access to plugins.
public interface Providers {

    /// Finds the storage engine with this name.
    ///
    /// @param plugins where the plugins are, and their settings
    /// @throws kv.member.config.RefusedStart if there is no engine with this name
    StorageProvider storage(String engine, PluginConfig plugins);

    /// Whether a transport plugin has a URL scheme.
    default boolean hasScheme(String scheme, PluginConfig plugins) {
        return false;
    }

    /// Finds the target of backups at a URL.
    ///
    /// @param keyFile has the keys if the objects are encrypted
    /// @throws kv.member.config.RefusedStart if no plugin takes the URL, or the keys are unusable
    default BackupTarget backupTarget(URI url, Optional<Path> keyFile, PluginConfig plugins) {
        return PluginCatalog.open(plugins).backupTarget(url, keyFile);
    }

    /// The plugin that connects to running members.
    ClientProvider client();
}
