package kv.store.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kv.api.process.ProcessUser;
import kv.store.file.FileAccess.OpenMode;

/// The directory with all data of a member, locked for this process.
///
/// ```
///   <data-dir>/lock                     exists while a process uses the directory, see LockFile
///   <data-dir>/member/storage-engine    name of the engine that wrote it, and of its directory
///   <data-dir>/member/<engine>/         the storage engine's own files, from the beginning
///   <data-dir>/member/<engine>.<at>/    the same, created from a snapshot of another member
///   <data-dir>/member/keys.index        the key index, saved while running and at a stop
///   <data-dir>/member/keys.index.tmp    the next such file, until it replaces that one
///   <data-dir>/member/revision.times    when revisions were made, approximately
///   <data-dir>/member/verification      how far the background verification has come
///   <data-dir>/member/verdict           that a majority contradicts the data, or it is trusted
///   <data-dir>/member/nospace.raised    that the member itself has raised the alarm NOSPACE
///   <data-dir>/member/limits.json       the limits of clients, if there are any
///   <data-dir>/member/revocations       the revoked certificates, if there have been any
///   <data-dir>/member/join.intent       the next step of an unfinished join
///   <data-dir>/member/founded-alone     that the member has founded an empty store alone
///   <data-dir>/member/restored-without-users   that root's password is yet to be set
///   <data-dir>/member/backup.since      when it first ran with a continuous backup
///   <data-dir>/member/restored.txt      the history and index from which it was restored
///   <data-dir>/member/wal/              the log, kv.store.wal
///   <data-dir>/member/snap/             snapshots received and not yet installed
///   <data-dir>/member/snap/db           keeps etcd from starting, see EtcdGuard
///   <data-dir>/member/returning/        the files for etcd, while it gets the directory back
///   <data-dir>/etcd-original/           etcd's files, if kvd has taken over its directory
///   <data-dir>/restoring/               a restore in progress, or an interrupted one
/// ```
///
/// Used only by the thread that starts and stops the server. All directories are accessible only to
/// their owner (0700).
public final class DataDirectory implements AutoCloseable {

    private static final String ENGINE_RECORD = "storage-engine";
    private static final String RESTORING = "restoring";
    private static final Set<String> RESERVED_NAMES = Set.of("wal", "snap", ENGINE_RECORD);
    private static final int ENGINE_RECORD_MAX_BYTES = 256;

    private final FileAccess files;
    private final Path root;
    private final DirectoryLock lock;

    private DataDirectory(FileAccess files, Path root, DirectoryLock lock) {
        this.files = files;
        this.root = root;
        this.lock = lock;
    }

    /// Creates the directory if it is missing, and locks it.
    ///
    /// @throws StoreRefusal if it cannot be written, or another process uses it
    public static DataDirectory open(FileAccess files, Path directory) {
        Path root = directory.toAbsolutePath().normalize();
        try {
            files.createDurably(root);
            DataDirectory opened = new DataDirectory(files, root, files.lock(root));
            opened.prepareOrClose();
            return opened;
        } catch (IOException failed) {
            throw unwritable(root, failed);
        }
    }

    private void prepareOrClose() throws IOException {
        try {
            refuseUnfinishedRestore();
            files.createDirectories(snapDirectory());
            files.syncDirectory(memberDirectory());
            files.syncDirectory(root);
        } catch (IOException | RuntimeException | Error failed) {
            close();
            throw failed;
        }
    }

    /// Opens a directory without changing its data. No server can start on it until it is closed,
    /// unless it gets no lock file because it is missing, read-only or etcd's.
    ///
    /// @throws StoreRefusal if it cannot be read, or a server uses it
    public static DataDirectory openReadOnly(FileAccess files, Path directory) {
        Path root = directory.toAbsolutePath().normalize();
        var unlocked = new DataDirectory(files, root, () -> { });
        if (!files.exists(lockFile(root)) && files.exists(unlocked.memberDirectory())
                && !files.exists(engineRecord(root))) {
            return unlocked;
        }
        try {
            return new DataDirectory(files, root, LockFile.acquire(files, root, true));
        } catch (IOException failed) {
            if (!files.exists(lockFile(root))) {
                return unlocked;
            }
            throw new StoreRefusal(root, "cannot be read (" + failed + ")",
                    "make it readable for user " + ProcessUser.describe() + ".");
        }
    }

    /// The subdirectory in which a restore builds the new `member` directory, before it is renamed.
    public static Path restoring(Path directory) {
        return directory.resolve(RESTORING);
    }

    /// Rejects a directory with an interrupted restore, whose data may be incomplete or not moved
    /// to its place yet.
    private void refuseUnfinishedRestore() {
        if (files.exists(restoring(root).resolve("member"))) {
            throw new StoreRefusal(root, "contains an interrupted restore",
                    "after kvd recover, run that command again; after a restore, delete "
                            + restoring(root) + " and restore again.");
        }
    }

    private static Path lockFile(Path root) {
        return root.resolve(LockFile.NAME);
    }

    private static StoreRefusal unwritable(Path root, IOException failed) {
        String reason = switch (failed) {
            case AccessDeniedException denied -> "permission denied";
            case FileAlreadyExistsException file -> file.getFile() + " is not a directory";
            case FileSystemException named when named.getReason() != null -> named.getReason();
            default -> String.valueOf(failed.getMessage());
        };
        return new StoreRefusal(root, "cannot be used as data directory (" + reason + ")",
                "make it writable for user " + ProcessUser.describe()
                        + ", or use another --data-dir.");
    }

    /// The absolute path of the data directory.
    public Path root() {
        return root;
    }

    /// The directory's permissions, such as `rwxr-xr-x`, if users other than its owner have access.
    /// This only causes a warning, because it may be intended.
    public Optional<String> openToOthers() {
        return files.permissions(root).filter(permissions -> !permissions.endsWith("------"));
    }

    /// The directory for the files of an etcd member whose directory kvd has taken over.
    public static Path etcdOriginal(Path directory) {
        return directory.resolve("etcd-original");
    }

    /// The file that names the storage engine. Only a directory of kvd has it.
    public static Path engineRecord(Path directory) {
        return directory.resolve("member").resolve(ENGINE_RECORD);
    }

    /// The file in which a member saves its key index.
    public static Path savedIndex(Path directory) {
        return directory.resolve("member").resolve("keys.index");
    }

    /// The file in which the next [#savedIndex] is prepared.
    public static Path unfinishedIndex(Path directory) {
        return directory.resolve("member").resolve("keys.index.tmp");
    }

    /// The file with the times of revisions, and the one in which it is prepared.
    public static List<Path> revisionTimes(Path directory) {
        Path member = directory.resolve("member");
        return List.of(member.resolve("revision.times"), member.resolve("revision.times.tmp"));
    }

    /// The file with the position of an unfinished verification.
    public static Path verification(Path directory) {
        return directory.resolve("member").resolve("verification");
    }

    /// The file which says that a majority contradicts the data, or that an operator trusts it.
    public static Path verdict(Path directory) {
        return directory.resolve("member").resolve("verdict");
    }

    /// The file which says that the member itself has raised the alarm `NOSPACE`.
    public static Path ownAlarm(Path directory) {
        return directory.resolve("member").resolve("nospace.raised");
    }

    /// The file with the limits that an operator has set for clients.
    public static Path clientLimits(Path directory) {
        return directory.resolve("member").resolve("limits.json");
    }

    /// The file with the serial numbers that the member's revocation lists have named.
    public static Path revocations(Path directory) {
        return directory.resolve("member").resolve("revocations");
    }

    /// The file which says that the member has founded an empty store alone.
    public static Path soleFounding(Path directory) {
        return directory.resolve("member").resolve("founded-alone");
    }

    /// The file which says that the member was restored without users, and has a root password.
    public static Path authBaseline(Path directory) {
        return directory.resolve("member").resolve("restored-without-users");
    }

    /// The file in which a learner counts its failed starts. A voter has none.
    public static Path learnerStarts(Path directory) {
        return directory.resolve("member").resolve("learner.starts");
    }

    /// The file with the next step of an unfinished join.
    public static Path joinIntent(Path directory) {
        return directory.resolve("member").resolve("join.intent");
    }

    /// The file that names the moment of a continuous backup from which a member was restored.
    public static Path restoreMark(Path directory) {
        return directory.resolve("member").resolve("restored.txt");
    }

    /// The file with the time at which a member first ran with a continuous backup.
    public static Path firstBackupStart(Path directory) {
        return directory.resolve("member").resolve("backup.since");
    }

    /// The file that tells since when a member follows etcd, and when their hashes were equal.
    public static Path etcdAgreement(Path directory) {
        return directory.resolve("member").resolve("etcd-agreement");
    }

    /// The directory `member`, which contains the log, the engine and the received snapshots.
    public Path memberDirectory() {
        return root.resolve("member");
    }

    /// The directory of the write-ahead log. The log creates it.
    public Path walDirectory() {
        return memberDirectory().resolve("wal");
    }

    /// The directory for snapshots that are being received.
    public Path snapDirectory() {
        return memberDirectory().resolve("snap");
    }

    /// The directory of the storage engine with this name. The engine creates it.
    public Path engineDirectory(String engine) {
        List<String> lines = record();
        return memberDirectory().resolve(lines.size() > 1 ? lines.get(1) : checked(engine));
    }

    /// Atomically changes the engine's directory to another one in [#memberDirectory()]. Durable on
    /// return.
    ///
    /// @param name name of the new directory, whose content must be durable
    public void moveEngine(String engine, String name) {
        try {
            record(checked(engine) + "\n" + name);
        } catch (IOException failed) {
            throw BrokenStore.naming(memberDirectory().resolve(ENGINE_RECORD), failed);
        }
    }

    /// Deletes the record of the storage engine, whose files must be gone. Durable on return.
    public void forgetEngine() throws IOException {
        files.delete(memberDirectory().resolve(ENGINE_RECORD));
        files.syncDirectory(memberDirectory());
    }

    /// The name of the storage engine that wrote this directory; empty if the directory is new.
    public Optional<String> engine() {
        return record().stream().findFirst();
    }

    private List<String> record() {
        Path record = memberDirectory().resolve(ENGINE_RECORD);
        if (!files.exists(record)) {
            return List.of();
        }
        try (StoreFile file = files.open(record, OpenMode.READ)) {
            return text(file).lines().toList();
        } catch (IOException failed) {
            throw unwritable(root, failed);
        }
    }

    /// Records that the directory belongs to this engine, unless it is recorded already. Durable on
    /// return.
    ///
    /// @throws StoreRefusal if another engine, or etcd, wrote it
    public void claimEngine(String engine) {
        checked(engine);
        Optional<String> recorded = engine();
        if (recorded.isPresent() && !recorded.get().equals(engine)) {
            throw new StoreRefusal(root,
                    "was written by storage engine " + recorded.get() + ", not " + engine,
                    "start with --storage-engine=" + recorded.get()
                            + ", or use a new --data-dir and copy the data with a snapshot.");
        }
        if (recorded.isEmpty()) {
            try {
                refuseEtcdDatabase();
                record(engine);
            } catch (IOException failed) {
                throw unwritable(root, failed);
            }
        }
    }

    private void refuseEtcdDatabase() throws IOException {
        if (EtcdGuard.hasEtcdDatabase(files, root)) {
            throw new StoreRefusal(root, "contains an etcd database (member/snap/db),"
                    + " which was not taken over",
                    "start a server on it, or use another --data-dir.");
        }
    }

    private void record(String content) throws IOException {
        files.replaceText(memberDirectory().resolve(ENGINE_RECORD), content + "\n");
    }

    /// Renews the lock, and returns the failure if it is lost for good. Any thread.
    public Optional<BrokenStore> renewLock() {
        return lock.renew() ? Optional.empty() : Optional.of(BrokenStore.displaced(
                lockFile(root), "was moved, deleted or taken by another process"));
    }

    /// Deletes the lock file, and unlocks the directory. All other files must be closed.
    @Override
    public void close() {
        lock.close();
    }

    private static String checked(String engine) {
        if (!engine.matches("[a-z][a-z0-9-]*") || RESERVED_NAMES.contains(engine)) {
            throw new IllegalArgumentException("not a name for a storage engine: " + engine);
        }
        return engine;
    }

    private static String text(StoreFile file) {
        ByteBuffer content = ByteBuffer.allocate(ENGINE_RECORD_MAX_BYTES);
        file.read(content, 0);
        return StandardCharsets.US_ASCII.decode(content.flip()).toString().strip();
    }
}
