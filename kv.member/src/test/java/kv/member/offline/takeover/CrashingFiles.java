package kv.member.offline.takeover;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Path;
import java.util.List;
import kv.store.file.DiskFiles;
import kv.store.file.FileAccess;
import kv.store.file.StoreFile;

/// The real disk without syncs, until the simulated crash at the n-th operation that changes file
/// names. From then on every operation fails, so that the code under test cannot clean up.
final class CrashingFiles implements FileAccess {

    static final class Crash extends RuntimeException {

        private static final long serialVersionUID = 1L;
    }

    private final FileAccess disk = DiskFiles.INSTANCE;
    private int left;
    /// Null if there is only one file system.
    private Path mountPoint;
    private long mountFreeBytes;

    CrashingFiles(int operations) {
        left = operations;
    }

    /// A disk that never fails.
    static CrashingFiles never() {
        return new CrashingFiles(Integer.MAX_VALUE);
    }

    /// Makes a directory a file system of its own.
    CrashingFiles mount(Path directory, long freeBytes) {
        mountPoint = directory;
        mountFreeBytes = freeBytes;
        return this;
    }

    private boolean mounted(Path path) {
        return mountPoint != null && path.startsWith(mountPoint);
    }

    private FileAccess changing() {
        if (left > 0) {
            left--;
        }
        return reading();
    }

    private FileAccess reading() {
        if (left == 0) {
            throw new Crash();
        }
        return disk;
    }

    @Override
    public StoreFile open(Path file, OpenMode mode) throws IOException {
        StoreFile opened = (mode == OpenMode.READ ? reading() : changing()).open(file, mode);
        return (StoreFile) Proxy.newProxyInstance(StoreFile.class.getClassLoader(),
                new Class<?>[] {StoreFile.class}, (proxy, method, arguments) ->
                        method.getName().startsWith("sync") ? null
                                : method.invoke(opened, arguments));
    }

    @Override
    public boolean exists(Path path) {
        return reading().exists(path);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return reading().list(directory);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        changing().createDirectories(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        if (mounted(from) != mounted(to)) {
            throw new AtomicMoveNotSupportedException(from.toString(), to.toString(), "two disks");
        }
        changing().rename(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        changing().delete(path);
    }

    @Override
    public boolean link(Path file, Path other) throws IOException {
        return mounted(file) == mounted(other) && changing().link(file, other);
    }

    @Override
    public void syncDirectory(Path directory) {
        reading();
    }

    @Override
    public long freeBytes(Path path) throws IOException {
        return mounted(path) ? mountFreeBytes : reading().freeBytes(path);
    }
}
