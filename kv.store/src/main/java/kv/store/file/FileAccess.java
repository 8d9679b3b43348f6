package kv.store.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Access to the disk. All files of kv.store are read and written through an instance passed to
/// the constructor: [DiskFiles] in production, and in tests a simulated disk that loses or tears
/// unsynced writes.
///
/// Instances may be shared by threads; a [StoreFile] has one owner.
///
/// After a power failure, callers can rely on:
/// - the content of a file written before its last [StoreFile#sync()];
/// - a name that was created, renamed or deleted before the last [#syncDirectory(Path)] of its
///   directory. A rename is always atomic.
///
/// An operation on a *name* that fails (missing file, no permission, no space) throws an
/// [IOException]: at start the caller rejects the directory, later it stops the server. A failed
/// read, write or sync of *contents* throws a [BrokenStore].
public interface FileAccess {

    /// Opens a file for reading and, unless the mode is [OpenMode#READ], writing by position.
    StoreFile open(Path file, OpenMode mode) throws IOException;

    /// Whether a file or directory of this name exists.
    boolean exists(Path path);

    /// The names in a directory, sorted as text; empty if there is no such directory.
    List<String> list(Path directory) throws IOException;

    /// Creates the directory and missing parents with access only for the owner (0700). Existing
    /// ones are unchanged. The names are durable after [#syncDirectory(Path)] of each parent.
    void createDirectories(Path directory) throws IOException;

    /// Like [#createDirectories(Path)], and makes the names of the new directories durable. An
    /// empty directory counts as new, because its creator may have been killed before the sync.
    default void createDurably(Path directory) throws IOException {
        Path parent = directory.toAbsolutePath().getParent();
        if (!exists(directory)) {
            createDurably(parent);
            createDirectories(directory);
            syncDirectory(parent);
            return;
        }
        createDirectories(directory); // refuses a file of this name
        try {
            if (parent != null && list(directory).isEmpty()) {
                syncDirectory(parent);
            }
        } catch (BrokenStore e) {
            // The parent of an operator's directory may be unreadable, or on a read-only image.
        }
    }

    /// Renames atomically; an existing target file is replaced.
    void rename(Path from, Path to) throws IOException;

    /// Creates or replaces a small file atomically and durably, by way of `NAME.tmp` beside it.
    default void replaceText(Path path, String text) throws IOException {
        replaceText(path, text, path.resolveSibling(path.getFileName() + ".tmp"));
    }

    /// The same by way of another temporary file, which a crash may leave behind.
    default void replaceText(Path path, String text, Path unfinished) throws IOException {
        delete(unfinished);
        try (StoreFile file = open(unfinished, OpenMode.CREATE_NEW)) {
            file.write(StandardCharsets.UTF_8.encode(text), 0);
            file.syncAll();
        }
        rename(unfinished, path);
        syncDirectory(path.getParent());
    }

    /// Deletes a file or an empty directory if it exists.
    void delete(Path path) throws IOException;

    /// Deletes a large file if it exists, and frees its space so slowly that syncs of other files
    /// do not wait for that. Whoever still has the file open may see it shrink.
    default void deleteGradually(Path file) throws IOException {
        delete(file);
    }

    /// Renames like [#rename], and frees the space of the replaced file like [#deleteGradually].
    default void replaceGradually(Path from, Path to) throws IOException {
        rename(from, to);
    }

    /// Deletes a file, or a directory with its content, if it exists. A symbolic link is deleted
    /// without what it points to.
    default void deleteTree(Path path) throws IOException {
        try {
            delete(path);
        } catch (DirectoryNotEmptyException e) {
            for (String name : list(path)) {
                deleteTree(path.resolve(name));
            }
            delete(path);
        }
    }

    /// Gives a file a second name (hard link), under which it can still be read when the first is
    /// deleted.
    ///
    /// @param other the new name, in an existing directory
    /// @return false if the file systems do not support it
    default boolean link(Path file, Path other) throws IOException {
        return false;
    }

    /// Makes the names in this directory durable.
    void syncDirectory(Path directory);

    /// Permissions such as `rwxr-xr-x`, empty if they are not supported or cannot be read.
    default Optional<String> permissions(Path path) {
        return Optional.empty();
    }

    /// Free bytes on the file system of this path.
    long freeBytes(Path path) throws IOException;

    /// Locks an existing data directory for writing.
    ///
    /// @throws StoreRefusal if it is in use
    default DirectoryLock lock(Path directory) throws IOException {
        return LockFile.acquire(this, directory, false);
    }

    /// Runs code that uses the real disk by itself, with the path that leads to the file now.
    default <T> T withPath(Path path, PathAction<T> action) throws IOException {
        return action.run(path);
    }

    /// The code for [#withPath].
    interface PathAction<T> {
        /// @param reached valid only during the call, and not for messages
        T run(Path reached) throws IOException;
    }

    /// How [#open(Path, OpenMode)] handles an existing or a missing file.
    enum OpenMode {
        /// Opens an existing file for reading only.
        READ,
        /// Opens an existing file for reading and writing.
        WRITE,
        /// Creates a file for reading and writing; fails if it exists.
        CREATE_NEW,
        /// Opens a file for reading and writing, and creates it if it is missing.
        CREATE
    }
}
