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

    /// The newest revision that any member has stored in the backup.
    public static long storedRevision(ServerCluster cluster) throws InterruptedException {
        double revision = 0;
        for (ServerProcess member : cluster.members()) {
            revision = Math.max(revision, member.metric("kvd_backup_revision").orElse(0));
        }
        return (long) revision;
    }
}
