package kv.daemon.recover;

import java.io.IOException;
import java.io.PrintStream;
import java.util.Optional;
import kv.api.spi.backup.BackupTarget;
import kv.daemon.backup.BackupEnd;
import kv.daemon.backup.output.RetryingBackupTarget;
import kv.member.config.RefusedStart;
import kv.member.loop.Clock;
import kv.member.offline.StoppedMemberState;
import kv.store.wal.SalvagedLog;
import kv.store.wal.WalDirectory;

/// Decides whether the continuous backup has newer data than the survivor.
final class BackupComparison implements AutoCloseable {

    private final Optional<BackupTarget> target;
    private final PrintStream out;
    private final PrintStream err;

    /// @param target empty if there is no backup to compare with
    /// @param out receives the result
    BackupComparison(Optional<BackupTarget> target, PrintStream out, PrintStream err) {
        this.target = target.map(opened -> new RetryingBackupTarget(opened, Clock.SYSTEM, err));
        this.out = out;
        this.err = err;
    }

    /// @return empty if the survivor's data is to be used
    /// @throws RefusedStart if the backup cannot be compared
    Optional<BackupEnd> newerThan(WalDirectory survivorLog) {
        if (target.isEmpty()) {
            return Optional.empty();
        }
        try {
            SalvagedLog log = SalvagedLog.read(survivorLog);
            long clusterId = StoppedMemberState.ids(log).orElseThrow(() ->
                    new IOException(survivorLog.path() + " has no readable log")).getClusterID();
            BackupEnd end = BackupEnd.find(target.get(), clusterId, err);
            boolean newer = end.isAfter(log.lastPosition());
            out.println("the survivor ends at index " + log.lastPosition().index()
                    + ", and the backup at " + end.moment() + ": using the "
                    + (newer ? "backup, which is newer" : "survivor"));
            return newer ? Optional.of(end) : Optional.empty();
        } catch (IOException failure) {
            throw RefusedStart.because("cannot recover", "cannot compare the survivor with the"
                    + " backup: " + failure.getMessage() + ". Next: examine the backup with kvd"
                    + " backup list, or give --without-backup to use only the survivor's data.");
        }
    }

    /// A restore with the former token keeps the cluster ID, but begins terms and indexes again. So
    /// a backup from before that restore can seem newer than the survivor.
    ///
    /// @throws RefusedStart if the backup ends below the revision that the survivor has committed
    static void requireReached(BackupEnd end, long committedRevision) {
        if (end.moment().revision() < committedRevision) {
            throw RefusedStart.because("cannot recover", "the backup has the later log, but lacks"
                    + " the survivor's revision " + committedRevision + ", so the backup may be"
                    + " from before a restore. Next: give --without-backup to use the survivor's"
                    + " data, or use kvd backup restore.");
        }
    }

    @Override
    public void close() throws IOException {
        if (target.isPresent()) {
            target.get().close();
        }
    }
}
