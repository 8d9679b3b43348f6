package kv.member.offline.takeover;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kv.store.file.DataDirectory;
import kv.store.file.EtcdGuard;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;
import kv.store.file.StoreRefusal;
import kv.store.wal.WalDirectory;

/// Turns the data directory of a stopped member into one of etcd, at the same path and with the log
/// in the same directory.
///
/// [#begin] only adds files, and kvd still starts after a crash in it:
///
/// 1. Write a complete directory of etcd to `member/returning/new`.
/// 2. Rename its `member` to `member/returning/member`. From now on kvd does not start either.
///
/// [#finish] can be repeated after a crash:
///
/// 3. Delete kvd's storage engine, and rename `etcd-original`, which a later takeover needs.
/// 4. Replace the segments of the log.
/// 5. Replace the guard by the database. From now on the directory belongs to etcd.
/// 6. Delete `member/returning`.
///
/// Used by one thread, which has locked the directory.
public final class ReturnInPlace {

    private static final String MEMBER = "member";
    private static final String NEW = "new";
    /// The name of the file that stores the log's path, if the log is outside of the data
    /// directory.
    private static final String WAL_PATH_FILE = "wal-dir";

    /// Writes the member's data as a directory of etcd.
    @FunctionalInterface
    public interface Export {

        /// Creates the directory. Durable on return.
        void write(Path directory) throws IOException;
    }

    private final FileAccess files;
    private final DataDirectory directory;
    private final Path stagingDirectory;

    /// Prepares to return a data directory to etcd. Changes nothing yet.
    public ReturnInPlace(FileAccess files, DataDirectory directory) {
        this.files = files;
        this.directory = directory;
        stagingDirectory = stagingDirectory(directory.root());
    }

    /// The directory in which the files for etcd are prepared.
    public static Path stagingDirectory(Path dataDirectory) {
        return dataDirectory.resolve(MEMBER).resolve("returning");
    }

    /// Whether a return to etcd was interrupted between steps 2 and 5, where neither kvd nor etcd
    /// can use the directory.
    public static boolean isUnfinished(FileAccess files, Path dataDirectory) {
        return files.exists(EtcdGuard.path(stagingDirectory(dataDirectory)));
    }

    /// Checks that the directory is not in the middle of a return to etcd.
    ///
    /// @throws StoreRefusal if a return is unfinished
    public static void refuseUnfinished(FileAccess files, Path dataDirectory) {
        if (isUnfinished(files, dataDirectory)) {
            throw new StoreRefusal(dataDirectory, "is on its way back to etcd",
                    "finish that with kvd migrate --in-place --data-dir " + dataDirectory
                            + "; then start etcd, or kvd.");
        }
    }

    /// Writes a complete etcd directory to `member/returning`, and marks the return as begun (steps
    /// 1 and 2).
    ///
    /// @param log the member's log
    public void begin(WalDirectory log, Export export) throws IOException {
        deleteStaged();
        files.createDurably(stagingDirectory);
        export.write(stagingDirectory.resolve(NEW));
        Path logPath = log.path().toAbsolutePath().normalize();
        if (!logPath.equals(directory.walDirectory())) {
            try (StoreFile file =
                    files.open(stagingDirectory.resolve(WAL_PATH_FILE), OpenMode.CREATE_NEW)) {
                file.write(StandardCharsets.UTF_8.encode(logPath.toString()), 0);
                file.syncAll();
            }
            files.syncDirectory(stagingDirectory);
        }
        EtcdGuard.write(files, directory.root()); // earlier releases have written none
        files.rename(stagingDirectory.resolve(NEW).resolve(MEMBER),
                stagingDirectory.resolve(MEMBER));
        files.syncDirectory(stagingDirectory);
    }

    private void deleteStaged() throws IOException {
        if (!List.of(NEW, MEMBER, WAL_PATH_FILE).containsAll(files.list(stagingDirectory))) {
            throw new StoreRefusal(stagingDirectory, "contains files that kvd has not written",
                    "move them away.");
        }
        files.deleteTree(stagingDirectory);
    }

    /// Replaces kvd's files by the staged files of etcd, as far as that is still to do (steps 3 to
    /// 6). The storage engine must be closed.
    ///
    /// @return the new name of `etcd-original`, if this call has renamed it
    public Optional<Path> finish() throws IOException {
        Optional<Path> renamed = Optional.empty();
        if (isUnfinished(files, directory.root())) {
            WalDirectory log = log();
            refuseDataOfEtcd(log);
            deleteEngine();
            renamed = new OriginalFiles(files, directory.root()).retire();
            replaceLog(log);
            replaceGuard();
        }
        deleteStaged();
        return renamed;
    }

    /// Refuses to continue if etcd has written a database here meanwhile. The log may then be
    /// etcd's too, and replacing it would delete that data.
    private void refuseDataOfEtcd(WalDirectory log) throws IOException {
        if (StrayDatabase.hasData(files, directory.root())) {
            throw new StoreRefusal(EtcdGuard.path(directory.root()), "shows that etcd was started"
                    + " on this directory before the return was finished, or that its files were"
                    + " copied here", "move all files in " + directory.snapDirectory() + " and "
                    + log.path() + " to another place, and keep them: they have the data of that"
                    + " etcd. Then run this command again, which continues with the data of kvd.");
        }
    }

    private WalDirectory log() throws IOException {
        if (!files.exists(stagingDirectory.resolve(WAL_PATH_FILE))) {
            return WalDirectory.of(files, directory.walDirectory());
        }
        try (StoreFile file = files.open(stagingDirectory.resolve(WAL_PATH_FILE), OpenMode.READ)) {
            ByteBuffer text = ByteBuffer.allocate((int) file.sizeBytes());
            file.read(text, 0);
            return WalDirectory.of(
                    files, Path.of(StandardCharsets.UTF_8.decode(text.flip()).toString()));
        }
    }

    /// Deletes the storage engine. The file that names the engine is deleted last, because the
    /// other files are found through it.
    private void deleteEngine() throws IOException {
        if (directory.engine().isPresent()) {
            for (Path part : KvdOnlyFiles.listExisting(files, directory)) {
                files.deleteTree(part);
            }
            files.syncDirectory(directory.memberDirectory());
            directory.forgetEngine();
        }
    }

    /// Replaces the log segment by segment, because its directory may be a mount point or on
    /// another disk.
    private void replaceLog(WalDirectory log) throws IOException {
        for (Path segment : log.segmentFiles()) {
            files.delete(segment);
        }
        Path written = stagingDirectory.resolve(MEMBER).resolve("wal");
        for (Path segment : WalDirectory.of(files, written).segmentFiles()) {
            OriginalFiles.copy(files, segment, log.path().resolve(segment.getFileName()));
        }
        files.syncDirectory(log.path());
    }

    private void replaceGuard() throws IOException {
        Path database = EtcdGuard.path(stagingDirectory);
        Path snap = directory.snapDirectory();
        for (Path members : SnapFile.list(files, database.getParent())) {
            files.rename(members, snap.resolve(members.getFileName()));
        }
        files.syncDirectory(snap);
        files.rename(database, EtcdGuard.path(directory.root()));
        files.syncDirectory(snap);
        files.syncDirectory(database.getParent());
    }
}
