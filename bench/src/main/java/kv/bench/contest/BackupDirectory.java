package kv.bench.contest;

import java.nio.file.Path;
import kv.bench.process.FileListing;

/// A directory with the continuous backup of a cluster.
public record BackupDirectory(Path directory) {

    /// The value of `--backup-url`.
    public String url() {
        return "file://" + directory.toAbsolutePath();
    }

    /// The number of complete snapshots in the directory.
    public long snapshotCount() {
        return FileListing.of(directory).count(name -> name.matches("histories/.*\\.db\\.lz4"));
    }
}
