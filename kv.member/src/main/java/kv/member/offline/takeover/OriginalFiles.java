package kv.member.offline.takeover;

import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kv.store.file.DataDirectory;
import kv.store.file.EtcdGuard;
import kv.store.file.FileAccess;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.SparseCopy;
import kv.store.file.StoreFile;
import kv.store.file.StoreRefusal;
import kv.store.wal.SalvagedLog;
import kv.store.wal.WalDirectory;

/// Keeps the files of the etcd member in `<data-dir>/etcd-original`, which is a complete data
/// directory of etcd, until the operator deletes it.
///
/// The log is kept first, because kvd continues it. Its last segment is copied; the others no
/// longer change, so they only get a second name (hard link). So does the database, because its
/// place must never be empty: etcd would start without it. It is called `db.part` until all other
/// files of `member/snap` are moved.
final class OriginalFiles {

    private static final String MEMBER = "member";
    private static final String DATABASE = "db";
    private static final String PART = "db.part";

    private final FileAccess files;
    private final Path root;
    private final Path original;
    private final Path kept;
    private final Path part;

    /// @param root the data directory
    OriginalFiles(FileAccess files, Path root) {
        this.files = files;
        this.root = root;
        this.original = DataDirectory.etcdOriginal(root);
        this.kept = original.resolve(MEMBER);
        this.part = database(original).resolveSibling(PART);
    }

    /// The path of the database within the directory of kept files.
    static Path database(Path original) {
        return original.resolve(MEMBER).resolve("snap").resolve(DATABASE);
    }

    /// Checks that `etcd-original` is missing, or from a finished or an interrupted takeover.
    ///
    /// @throws StoreRefusal if it has other files, such as the operator's
    void requireRoom() throws IOException {
        if (!finished() && (!hasOnly(original, MEMBER) || !hasOnly(kept, "wal", "snap")
                || !hasOnly(part.getParent(), PART))) {
            throw new StoreRefusal(original, "contains the files of an earlier etcd"
                    + " directory", "move or delete them.");
        }
    }

    private boolean hasOnly(Path directory, String... names) throws IOException {
        return List.of(names).containsAll(files.list(directory));
    }

    /// Deletes the files that an interrupted takeover has left, see [#requireRoom()].
    void clear() throws IOException {
        files.deleteTree(original);
    }

    /// Whether a takeover has kept the log, but not yet the database.
    private boolean incomplete() {
        return files.exists(kept) && !finished();
    }

    private boolean finished() {
        return files.exists(database(original));
    }

    /// Whether a takeover is incomplete, and no program has continued the log since.
    boolean interrupted(WalDirectory log) {
        return incomplete() && SalvagedLog.read(log).lastPosition().equals(
                SalvagedLog.read(WalDirectory.of(files, kept.resolve("wal"))).lastPosition());
    }

    /// Where etcd's database is now, if it is kept or about to be.
    Optional<Path> findDatabase() throws IOException {
        if (incomplete() && EtcdGuard.hasEtcdDatabase(files, root)) {
            return Optional.of(EtcdGuard.path(root));
        }
        return Stream.of(database(original), part).filter(files::exists).findFirst();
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
                copy(files, segment, copy);
            }
        }
        files.syncDirectory(target);
        files.syncDirectory(kept);
        files.syncDirectory(original);
        files.syncDirectory(root);
    }

    /// Copies a file. The copy is durable on return, but not its name.
    static void copy(FileAccess files, Path file, Path copy) throws IOException {
        try (StoreFile opened = files.open(file, OpenMode.READ)) {
            SparseCopy.make(files, opened, copy);
        }
    }

    /// Keeps the database, and puts the guard in its place. Durable on return.
    void replaceDatabase() throws IOException {
        files.delete(part);
        if (!files.link(EtcdGuard.path(root), part)) {
            copy(files, EtcdGuard.path(root), part);
        }
        files.syncDirectory(part.getParent());
        EtcdGuard.write(files, root);
    }

    /// Reverts [#replaceDatabase()], if that was the last step.
    void restoreDatabase() throws IOException {
        Path place = EtcdGuard.path(root);
        if (files.exists(part) && EtcdGuard.isGuard(files, place)) {
            if (!rename(part, place)) {
                moveByCopy(part, place);
            }
            files.syncDirectory(place.getParent());
        }
    }

    /// Moves the other files in `member/snap`, if [#replaceDatabase()] was the last step. After a
    /// crash, moves those that are left.
    ///
    /// @return whether there was something to do
    boolean complete() throws IOException {
        if (!files.exists(part)) {
            return false;
        }
        Path snap = EtcdGuard.path(root).getParent();
        Path target = part.getParent();
        for (String name : files.list(snap)) {
            Path file = snap.resolve(name);
            // Only snapshots are worth a copy, and anything else may be a directory.
            if (!name.equals(DATABASE) && !rename(file, target.resolve(name))
                    && name.matches(".*\\.snap(\\.db)?")) {
                moveByCopy(file, target.resolve(name));
            }
        }
        files.syncDirectory(target);
        files.syncDirectory(snap);
        files.rename(part, database(original));
        files.syncDirectory(target);
        return true;
    }

    /// @return false if `member` is on another file system than the data directory
    private boolean rename(Path from, Path to) throws IOException {
        try {
            files.rename(from, to);
            return true;
        } catch (AtomicMoveNotSupportedException e) {
            return false;
        }
    }

    /// A crash may leave the file in both places, but never a part of it.
    private void moveByCopy(Path from, Path to) throws IOException {
        Path unfinished = to.resolveSibling(to.getFileName() + ".moving");
        files.delete(unfinished);
        copy(files, from, unfinished);
        files.rename(unfinished, to);
        files.syncDirectory(to.getParent());
        files.delete(from);
    }

    /// Renames the directory to `etcd-original.N`, with the first number that is free.
    ///
    /// @return the new path; empty if there is no such directory
    Optional<Path> retire() throws IOException {
        complete();
        return files.exists(original) ? Optional.of(renameToFreeNumber()) : Optional.empty();
    }

    /// Like [#retire()], but only for the files of a finished takeover. They are in the way of the
    /// next one, after a restore with etcd's tools has replaced `member`.
    Optional<Path> retireIfFinished() throws IOException {
        return finished() ? Optional.of(renameToFreeNumber()) : Optional.empty();
    }

    /// Reverts [#retireIfFinished()].
    void reinstate(Path retired) throws IOException {
        files.rename(retired, original);
        files.syncDirectory(root);
    }

    private Path renameToFreeNumber() throws IOException {
        Path free = IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> root.resolve(original.getFileName() + "." + number))
                .filter(path -> !files.exists(path)).findFirst().orElseThrow();
        files.rename(original, free);
        files.syncDirectory(root);
        return free;
    }
}
