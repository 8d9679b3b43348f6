package kv.daemon.backup;

import java.nio.file.Path;
import java.util.Optional;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.storage.StorageProvider;

/// Gives the commands access to plugins.
public interface Providers {

    /// Finds the storage engine with this name.
    ///
    /// @param pluginDirectory directory with additional plugins
    /// @throws kv.member.config.RefusedStart if there is no engine with this name
    StorageProvider storage(String engine, Optional<Path> pluginDirectory);

    /// The plugin that connects to running members.
    ClientProvider client();
}
