package kv.api.spi.backup;

import java.net.URI;
import kv.api.spi.plugin.PluginProvider;

/// A plugin that keeps backups at the URLs of one scheme. Its [#name()] is that scheme.
public interface BackupProvider extends PluginProvider {

    /// Returns the target at a URL. It must not contact the target, because a member also starts
    /// while that is unavailable.
    ///
    /// @throws IllegalArgumentException if the URL is invalid; the message says what is expected
    BackupTarget open(URI url);
}
