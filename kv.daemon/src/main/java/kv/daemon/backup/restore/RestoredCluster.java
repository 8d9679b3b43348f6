package kv.daemon.backup.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import kv.api.pb.etcdserverpb.Metadata;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.HistoryAncestry;
import kv.member.offline.StoppedMemberState;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.file.StoreRefusal;
import kv.store.wal.SalvagedLog;
import kv.store.wal.WalDirectory;

/// The new cluster that a restore founds. Its id is derived from the flags alone, so each member
/// knows the id before any member runs. The methods block.
public record RestoredCluster(long id) {

    /// Whether the data directory already has a log, and so needs no restore. A log that is too
    /// damaged to name its cluster also counts; the member's start reports the damage.
    ///
    /// @param walDirectory directory of the log, if it is outside of the data directory
    /// @throws StoreRefusal if the log is of another cluster, or a member uses the directory
    public boolean hasMemberIn(Path dataDirectory, Optional<Path> walDirectory) {
        try (DataDirectory directory =
                DataDirectory.openReadOnly(DiskFiles.INSTANCE, dataDirectory)) {
            WalDirectory log = WalDirectory.of(
                    DiskFiles.INSTANCE, walDirectory.orElseGet(directory::walDirectory));
            if (!log.holdsLog()) {
                return false;
            }
            long found = StoppedMemberState.ids(SalvagedLog.read(log))
                    .map(Metadata::getClusterID).orElse(id);
            if (found != id) {
                throw new StoreRefusal(directory.root(), "has the data of cluster "
                        + Long.toHexString(found) + ", but the restore founds cluster " + this,
                        "to restore, stop all members, and move or delete their data; to keep"
                                + " that cluster, start the member without the restore.");
            }
            return true;
        }
    }

    /// Finds a backup history that this cluster has written. Once one exists, the restored moment
    /// is outdated, and a member without data must get its data from the other members.
    public Optional<BackupHistory> historyIn(HistoryAncestry backup) throws IOException {
        for (BackupHistory history : backup.histories().reversed()) {
            if (backup.writer(history).filter(writer -> writer.clusterId() == id).isPresent()) {
                return Optional.of(history);
            }
        }
        return Optional.empty();
    }

    @Override
    public String toString() {
        return Long.toHexString(id);
    }
}
