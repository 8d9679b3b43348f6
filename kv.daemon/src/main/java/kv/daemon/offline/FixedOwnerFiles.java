package kv.daemon.offline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import kv.store.file.DiskFiles;
import kv.store.file.FileAccess;
import kv.store.file.StoreFile;

/// File access that gives new files and directories a fixed owner. So root can convert a directory
/// that the service's user opens afterwards.
///
/// @param userId the numeric id of the owner
/// @param groupId the numeric id of the owner's group
record FixedOwnerFiles(int userId, int groupId) implements FileAccess {

    private static final FileAccess DISK = DiskFiles.INSTANCE;
    private static final String USER = "unix:uid";
    private static final String GROUP = "unix:gid";

    /// Creates file access that gives new files the user and group of `model`.
    static FixedOwnerFiles withOwnerOf(Path model) throws IOException {
        return new FixedOwnerFiles(
                (int) Files.getAttribute(model, USER), (int) Files.getAttribute(model, GROUP));
    }

    private void setOwner(Path created) throws IOException {
        if ((int) Files.getAttribute(created, USER, LinkOption.NOFOLLOW_LINKS) != userId) {
            Files.setAttribute(created, GROUP, groupId, LinkOption.NOFOLLOW_LINKS);
            Files.setAttribute(created, USER, userId, LinkOption.NOFOLLOW_LINKS);
        }
    }

    @Override
    public StoreFile open(Path file, OpenMode mode) throws IOException {
        boolean existed = exists(file);
        StoreFile opened = DISK.open(file, mode);
        try {
            if (!existed) {
                setOwner(file);
            }
            return opened;
        } catch (IOException failed) {
            opened.close();
            throw failed;
        }
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        if (!exists(directory)) {
            createDirectories(directory.toAbsolutePath().getParent());
            DISK.createDirectories(directory);
            setOwner(directory);
        }
    }

    @Override
    public boolean exists(Path path) {
        return DISK.exists(path);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return DISK.list(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        DISK.rename(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        DISK.delete(path);
    }

    @Override
    public void syncDirectory(Path directory) {
        DISK.syncDirectory(directory);
    }

    @Override
    public long freeBytes(Path path) throws IOException {
        return DISK.freeBytes(path);
    }
}
