package kv.member.storage.takeover;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kv.store.file.DataDirectory;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.SparseCopy;
import kv.store.file.StoreFile;
import kv.store.file.StoreRefusal;
import kv.store.wal.WalDirectory;

/// Keeps the files of the etcd member in `<data-dir>/etcd-original`, which is a complete data
/// directory of etcd, until the operator deletes it.
///
/// The log is kept first, because kvd continues it. Its last segment is copied; the others no
/// longer change, so they only get a second name (hard link). The files in `member/snap` are moved
/// when the directory belongs to kvd, the database last.
final class OriginalFiles {

    private static final String MEMBER = "member";
    private static final String DATABASE = "db";

    private final FileAccess files;
    private final DataDirectory directory;
    private final Path original;
    private final Path kept;

    OriginalFiles(FileAccess files, DataDirectory directory) {
        this.files = files;
        this.directory = directory;
        this.original = DataDirectory.etcdOriginal(directory.root());
        this.kept = original.resolve(MEMBER);
    }

    /// The path of the database within the directory of kept files.
    static Path database(Path original) {
        return original.resolve(MEMBER).resolve("snap").resolve(DATABASE);
    }

    /// Whether `member/snap` contains an etcd database.
    boolean databaseInPlace() {
        return files.exists(directory.snapDirectory().resolve(DATABASE));
    }

    /// Deletes the files that an interrupted takeover has left.
    ///
    /// @throws StoreRefusal if the directory contains the files of a completed takeover
    void clear() throws IOException {
        if (databaseKept()) {
            throw new StoreRefusal(original, "contains the files of an earlier etcd"
                    + " directory", "move or delete them.");
        }
        files.deleteTree(original);
    }

    private boolean databaseKept() {
        return files.exists(database(original));
    }

    /// Copies or links the segments of the log. Durable on return.
    void keepLog(WalDirectory log) throws IOException {
        Path target = kept.resolve("wal");
        files.createDirectories(target);
        files.createDirectories(kept.resolve("snap"));
        List<Path> segments = log.segmentFiles();
        for (Path segment : segments) {
            Path copy = target.resolve(segment.getFileName());
            if (segment.equals(segments.getLast()) || !files.link(segment, copy)) {
                try (StoreFile file = files.open(segment, OpenMode.READ)) {
                    SparseCopy.make(files, file, copy);
                }
            }
        }
        files.syncDirectory(target);
        files.syncDirectory(kept);
        files.syncDirectory(original);
        files.syncDirectory(directory.root());
    }

    /// Moves the files in `member/snap`. After a crash, moves those that are left.
    ///
    /// @throws StoreRefusal if etcd was started again after the takeover
    void moveDatabase() throws IOException {
        if (databaseKept() || !files.exists(kept)) {
            throw new StoreRefusal(directory.snapDirectory().resolve(DATABASE),
                    "shows that etcd was started on this directory after kvd",
                    "delete the file to continue with the data of kvd. To continue with that of"
                            + " etcd, start etcd, save a snapshot and restore it.");
        }
        Path snap = directory.snapDirectory();
        Path target = kept.resolve("snap");
        for (String name : files.list(snap)) {
            if (!name.equals(DATABASE)) {
                files.rename(snap.resolve(name), target.resolve(name));
            }
        }
        files.syncDirectory(target);
        files.rename(snap.resolve(DATABASE), target.resolve(DATABASE));
        files.syncDirectory(target);
        files.syncDirectory(snap);
    }
}
