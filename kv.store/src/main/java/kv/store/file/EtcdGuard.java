package kv.store.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import kv.store.file.FileAccess.OpenMode;

/// A short text in the place of etcd's database, `member/snap/db`. Without a file there, etcd would
/// create an empty database and serve only what the log still has. Every etcd opens this file
/// before it reads the log or a snapshot, and ends because it is no database. Stateless.
public final class EtcdGuard {

    /// The line by which a guard file is recognised, so it must never change. A bbolt database
    /// begins with zeros instead.
    private static final String FIRST_LINE = "kvd guard: this is not a database of etcd.\n";
    private static final String TEXT = FIRST_LINE
            + "kvd has run in this directory, and etcd would serve only a part of its data.\n"
            + "Do not delete this file to start etcd. Go back with: kvd migrate --help\n";

    private EtcdGuard() {
    }

    /// The place of the guard, or of etcd's database, in a data directory.
    public static Path path(Path dataDirectory) {
        return dataDirectory.resolve("member").resolve("snap").resolve("db");
    }

    /// Whether this file exists and is a guard.
    public static boolean isGuard(FileAccess files, Path file) throws IOException {
        if (!files.exists(file)) {
            return false;
        }
        try (StoreFile opened = files.open(file, OpenMode.READ)) {
            ByteBuffer start = ByteBuffer.allocate(FIRST_LINE.length());
            opened.read(start, 0);
            return start.flip().equals(bytes(FIRST_LINE));
        }
    }

    /// Refuses, with an explanation, a guard file that the user has passed as a database, as
    /// runbooks for etcd do.
    ///
    /// @throws StoreRefusal if the file is a guard
    public static void refuseAsDatabase(FileAccess files, Path file) throws IOException {
        if (isGuard(files, file)) {
            throw new StoreRefusal(file, "is the guard that keeps etcd from starting in a directory"
                    + " of kvd, and has no data", "make a snapshot from the whole directory with"
                    + " kvd snapshot save FILE --data-dir DIR.");
        }
    }

    /// Whether a data directory has another file than the guard in the place of etcd's database.
    public static boolean hasEtcdDatabase(FileAccess files, Path dataDirectory) throws IOException {
        return files.exists(path(dataDirectory)) && !isGuard(files, path(dataDirectory));
    }

    /// Writes the guard unless it is there. It atomically replaces any other file, which the caller
    /// must have kept if it has data. Durable on return.
    public static void write(FileAccess files, Path dataDirectory) throws IOException {
        Path guard = path(dataDirectory);
        if (!isGuard(files, guard)) {
            // Not in `snap`, which is still etcd's if a takeover is interrupted.
            files.replaceText(guard, TEXT, guard.getParent().resolveSibling("guard.tmp"));
        }
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
    }
}
