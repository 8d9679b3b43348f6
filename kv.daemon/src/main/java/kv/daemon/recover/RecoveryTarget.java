package kv.daemon.recover;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.pb.etcdserverpb.Metadata;
import kv.member.offline.StoppedMemberState;
import kv.store.file.AmbiguousPath;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.file.StoreRefusal;
import kv.store.wal.SalvagedLog;
import kv.store.wal.WalDirectory;

/// The directories of the new member. The caller locks the data directory before [#begin].
///
/// The member is built below `restoring/member`, and no server starts while that path exists. One
/// rename publishes the member, after its log is complete. So a `member` directory is never
/// deleted, and an outside log only if `restoring` names the log's cluster.
///
/// @param walDirectory directory of the log, if it is outside of the data directory
record RecoveryTarget(FileAccess files, Path dataDirectory, Optional<Path> walDirectory) {

    /// Refuses directories whose use would change a directory of the survivor. The survivor may
    /// be in a subdirectory of the new data directory, because a mount point cannot be renamed.
    void requireApartFrom(Path survivor) {
        AmbiguousPath.refuse(survivor);
        List<Path> written = new ArrayList<>(List.of(memberDirectory(), staging()));
        walDirectory.ifPresent(written::add);
        for (Path path : written) {
            AmbiguousPath.refuse(path);
            if (contains(survivor, path) || contains(path, survivor)) {
                throw new StoreRefusal(survivor, "must stay unchanged, but the new member would"
                        + " write to " + path, "move the old data aside and give its new place in"
                        + " --from (an outside log in --from-wal-dir), or choose another"
                        + " --data-dir or --wal-dir.");
            }
        }
    }

    /// Refuses the result of `mv DIR DIR.old` when `DIR.old` was left by an earlier recovery. The
    /// current data is then one level down, and `DIR.old` itself has outdated data.
    void requireNotMovedInto(Path survivor) throws IOException {
        Path inner = survivor.resolve(String.valueOf(dataDirectory.normalize().getFileName()));
        if (files.exists(inner.resolve("member"))) {
            throw new StoreRefusal(survivor, "contains the data directory " + inner
                    + ", which may have newer data", "if you have just moved the survivor's data"
                    + " there, give --from " + inner + ". Otherwise move that directory away.");
        }
    }

    /// The directory of the log, unless the flag only spells out the default.
    Optional<Path> outsideLog() {
        Path usual = memberDirectory().resolve("wal");
        Optional<Path> log =
                walDirectory.filter(path -> !contains(usual, path) || !contains(path, usual));
        if (log.isPresent() && contains(memberDirectory(), log.get())) {
            throw new StoreRefusal(log.get(), "is inside " + memberDirectory(),
                    "choose another --wal-dir, or omit the flag.");
        }
        return log;
    }

    private static boolean contains(Path outer, Path inner) {
        return AmbiguousPath.followLinks(inner.toAbsolutePath())
                .startsWith(AmbiguousPath.followLinks(outer.toAbsolutePath()));
    }

    /// The directory in which the new member is built, as if it were the data directory.
    Path workDirectory() {
        return staging().resolve("member");
    }

    /// Deletes what an interrupted recovery has left, and creates the empty work directory.
    ///
    /// @throws StoreRefusal if the directories have the data of a member
    void begin(long clusterId) throws IOException {
        if (files.exists(memberDirectory())) {
            files.deleteTree(staging()); // left by a crash just after the rename
            throw new StoreRefusal(dataDirectory, "already has a member, which is not overwritten",
                    "if an earlier kvd recover has created that member, start the member."
                            + " Otherwise move the directory aside, or choose another --data-dir.");
        }
        if (outsideLog().isPresent()) {
            deleteUnfinishedLog(WalDirectory.of(files, outsideLog().get().toAbsolutePath()));
        }
        files.createDurably(workDirectory());
        for (String name : files.list(workDirectory())) {
            files.deleteTree(workDirectory().resolve(name));
        }
        files.replaceText(clusterMark(clusterId), "");
    }

    private void deleteUnfinishedLog(WalDirectory log) throws IOException {
        boolean interrupted = files.exists(workDirectory());
        long clusterId = interrupted && log.holdsLog() ? clusterIdOf(log) : 0;
        List<String> names = new ArrayList<>(files.list(log.path()));
        names.remove("lost+found");
        for (String name : names) {
            boolean own = name.endsWith(".tmp") && interrupted
                    || name.endsWith(".wal") && files.exists(clusterMark(clusterId));
            if (!own) {
                throw new StoreRefusal(log.path(), "is not empty", "if this is the survivor's log,"
                        + " move the log aside and give its new place in --from-wal-dir."
                        + " Otherwise choose another --wal-dir.");
            }
        }
        for (String name : names) {
            files.delete(log.path().resolve(name));
        }
    }

    private static long clusterIdOf(WalDirectory log) {
        return StoppedMemberState.ids(SalvagedLog.read(log)).map(Metadata::getClusterID).orElse(0L);
    }

    /// Moves the complete member to its place. Durable on return.
    void publish() throws IOException {
        files.rename(workDirectory().resolve("member"), memberDirectory());
        files.syncDirectory(dataDirectory);
        files.deleteTree(staging());
        files.syncDirectory(dataDirectory);
    }

    private Path clusterMark(long clusterId) {
        return staging().resolve("cluster-" + Long.toHexString(clusterId));
    }

    private Path memberDirectory() {
        return dataDirectory.resolve("member");
    }

    private Path staging() {
        return DataDirectory.restoring(dataDirectory);
    }
}
