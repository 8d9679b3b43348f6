package kv.plugin.backup.file;

import java.net.URI;
import java.nio.file.Path;
import kv.api.spi.backup.BackupProvider;
import kv.api.spi.backup.BackupTarget;

/// The backup plugin for `file:///PATH`.
public final class DirectoryProvider implements BackupProvider {

    @Override
    public String name() {
        return "file";
    }

    @Override
    public BackupTarget open(URI url) {
        try {
            return new DirectoryTarget(Path.of(URI.create(url.toASCIIString())).normalize());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "a directory is given with three slashes, as in file:///var/backups/kvd", e);
        }
    }
}
