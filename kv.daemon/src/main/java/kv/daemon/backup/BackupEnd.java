package kv.daemon.backup;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.storage.Table;
import kv.daemon.backup.restore.InvalidRowPolicy;
import kv.daemon.backup.restore.RestoreSpace;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.HistoryAncestry;
import kv.store.wal.WalPosition;

/// The newest moment of one cluster in a continuous backup, as a source for `kvd recover`. The
/// methods block.
public final class BackupEnd {

    private final BackupArchive archive;
    private final RestorePoint point;
    private final BackupReplay replay;

    private BackupEnd(BackupArchive archive, RestorePoint point, PrintStream err) {
        this.archive = archive;
        this.point = point;
        replay = new BackupReplay(archive, point, InvalidRowPolicy.KEEP, err);
    }

    /// Finds the moment as `kvd backup restore` does, among the histories of this cluster.
    ///
    /// @param err receives progress and warnings
    /// @throws IOException also if the backup has no such moment that can be restored
    public static BackupEnd find(BackupTarget target, long clusterId, PrintStream err)
            throws IOException {
        var archive = new BackupArchive(target);
        var ancestry = new HistoryAncestry(archive, archive.histories());
        List<BackupHistory> own = new ArrayList<>();
        for (BackupHistory history : ancestry.histories()) {
            if (ancestry.writer(history).filter(one -> one.clusterId() == clusterId).isPresent()) {
                own.add(history);
            }
        }
        if (own.isEmpty()) {
            throw new IOException("no readable history is from cluster "
                    + Long.toHexString(clusterId));
        }
        try {
            return new BackupEnd(archive,
                    RestoreGoal.END.find(archive, own, err).withoutWithdrawn(archive, err), err);
        } catch (SnapshotFailure unclear) {
            // The advice names flags that only kvd backup restore has.
            throw new IOException(unclear.getMessage().split("\\.?\\sNext: ")[0], unclear);
        }
    }

    public BackupMoment moment() {
        return RestoreGoal.lastMoment(point.history());
    }

    /// Whether the backup has committed entries that a log with this end lacks. As in an election,
    /// the term counts first, because a longer log may end with the entries of a deposed leader.
    public boolean isAfter(WalPosition logEnd) throws IOException {
        long term = logEnd.term(); // a snapshot's name has no term, so then the index decides
        for (BackupPiece piece : point.history().logs()) {
            if (piece.firstIndex() <= point.index() && piece.lastIndex() == point.index()) {
                term = archive.readLog(piece).entries().getLast().term();
            }
        }
        return term == logEnd.term() ? point.index() > logEnd.index() : term > logEnd.term();
    }

    /// A low estimate of the disk space for the restored data.
    public long neededBytes(String engine, Path directory) throws IOException {
        return RestoreSpace.of(archive, new RestoreSpace.Plan(point.snapshots().getFirst(),
                point.lastPiece(), engine, false), directory).neededBytes();
    }

    /// Reads everything that a restore needs, and writes nothing.
    public void checkPieces() throws IOException {
        replay.checkPieces();
    }

    /// Restores the moment without its alarms, which name members of the old cluster.
    ///
    /// @return the restored revision, before the bump
    public long restore(Restore restore) {
        restore.run(replay, Table.ALARM);
        return replay.reached().revision();
    }
}
