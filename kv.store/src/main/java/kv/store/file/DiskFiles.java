package kv.store.file;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Access to the real disk through FileChannel. Stateless; any thread.
///
/// Files and directories are created with access only for their owner (0600, 0700) if the file
/// system supports POSIX permissions.
public final class DiskFiles implements FileAccess {

    /// The only instance.
    public static final DiskFiles INSTANCE = new DiskFiles();

    private static final Set<PosixFilePermission> FILE_MODE =
            PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> DIRECTORY_MODE =
            PosixFilePermissions.fromString("rwx------");

    private DiskFiles() {}

    @Override
    public StoreFile open(Path file, OpenMode mode) throws IOException {
        Set<StandardOpenOption> options = switch (mode) {
            case READ -> EnumSet.of(StandardOpenOption.READ);
            case WRITE -> EnumSet.of(StandardOpenOption.READ, StandardOpenOption.WRITE);
            case CREATE_NEW -> EnumSet.of(StandardOpenOption.READ, StandardOpenOption.WRITE,
                    StandardOpenOption.CREATE_NEW);
            case CREATE -> EnumSet.of(StandardOpenOption.READ, StandardOpenOption.WRITE,
                    StandardOpenOption.CREATE);
        };
        return new ChannelFile(file, FileChannel.open(file, options, attributes(file, FILE_MODE)));
    }

    @Override
    public boolean exists(Path path) {
        return Files.exists(path);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            entries.forEach(entry -> names.add(entry.getFileName().toString()));
        } catch (NoSuchFileException | NotDirectoryException none) {
            return names;
        }
        Collections.sort(names);
        return names;
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        // Only called if the directory is missing, because createDirectories rejects a symbolic
        // link to a directory.
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory, attributes(directory, DIRECTORY_MODE));
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void delete(Path path) throws IOException {
        Files.deleteIfExists(path);
    }

    @Override
    public void deleteGradually(Path file) throws IOException {
        GradualDeletion.delete(file, DiskFiles::freeSpace);
    }

    @Override
    public void replaceGradually(Path from, Path to) throws IOException {
        GradualDeletion.unlink(to, () -> rename(from, to), DiskFiles::freeSpace);
    }

    private static void freeSpace(Runnable steps) {
        Thread.ofPlatform().name("kvd-delete").daemon().start(steps);
    }

    /// Creates a hard link. Returns false if the file system does not support it, or the paths are
    /// on different ones; the caller then copies the file.
    @Override
    public boolean link(Path file, Path other) throws IOException {
        try {
            Files.createLink(other, file);
            return true;
        } catch (UnsupportedOperationException | FileSystemException unsupported) {
            return false;
        }
    }

    /// On Linux and macOS, a directory is synced by opening and forcing it. Windows cannot open
    /// directories, and its file system journals names itself.
    @Override
    public void syncDirectory(Path directory) {
        syncDirectory(this, directory);
    }

    static void syncDirectory(FileAccess files, Path directory) {
        if (isPosix(directory)) {
            try (FileChannel channel = openDirectory(files, directory)) {
                channel.force(true);
            } catch (IOException failed) {
                throw BrokenStore.syncing(directory, failed);
            }
        }
    }

    /// A directory that cannot be opened has not failed to sync.
    private static FileChannel openDirectory(FileAccess files, Path directory) {
        try {
            return files.withPath(directory, FileChannel::open);
        } catch (IOException failed) {
            throw BrokenStore.naming(directory, failed);
        }
    }

    @Override
    public Optional<String> permissions(Path path) {
        if (!isPosix(path)) {
            return Optional.empty();
        }
        try {
            return Optional.of(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)));
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    @Override
    public long freeBytes(Path path) throws IOException {
        // Files.getFileStore needs /proc/mounts, which a hardened unit hides.
        File file = path.toFile();
        if (file.getTotalSpace() == 0) {
            Files.readAttributes(path, BasicFileAttributes.class); // throws the reason, if any
        }
        return file.getUsableSpace();
    }

    private static FileAttribute<?>[] attributes(Path path, Set<PosixFilePermission> mode) {
        return isPosix(path)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(mode)}
                : new FileAttribute<?>[0];
    }

    static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /// What identifies a file whatever its name is; null if the system has no such thing.
    static Object fileKey(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }

    /// Closes a channel on which no data depends. It may be null.
    static void closeQuietly(FileChannel channel) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException failed) {
            // The descriptor is released in any case.
        }
    }
}
