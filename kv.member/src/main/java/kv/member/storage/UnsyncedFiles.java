package kv.member.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kv.store.file.FileAccess;
import kv.store.file.StoreFile;

/// File access that ignores fsync, for `--unsafe-no-fsync`. A power failure can lose or corrupt all
/// data, so it is only for temporary test clusters. It adds no state, so it is as thread-safe as
/// `disk`.
///
/// @param disk performs all other operations
public record UnsyncedFiles(FileAccess disk) implements FileAccess {

    @Override
    public StoreFile open(Path file, OpenMode mode) throws IOException {
        return new UnsyncedFile(disk.open(file, mode));
    }

    @Override
    public boolean exists(Path path) {
        return disk.exists(path);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return disk.list(directory);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        disk.createDirectories(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        disk.rename(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        disk.delete(path);
    }

    @Override
    public boolean link(Path file, Path other) throws IOException {
        return disk.link(file, other);
    }

    @Override
    public void syncDirectory(Path directory) {
        // --unsafe-no-fsync: no sync
    }

    @Override
    public Optional<String> permissions(Path path) {
        return disk.permissions(path);
    }

    @Override
    public long freeBytes(Path path) throws IOException {
        return disk.freeBytes(path);
    }

    @Override
    public <T> T withPath(Path path, PathAction<T> action) throws IOException {
        return disk.withPath(path, action);
    }

    /// @param file performs all other operations
    private record UnsyncedFile(StoreFile file) implements StoreFile {

        @Override
        public Path path() {
            return file.path();
        }

        @Override
        public void renamed(Path to) {
            file.renamed(to);
        }

        @Override
        public int read(ByteBuffer target, long offset) {
            return file.read(target, offset);
        }

        @Override
        public void write(ByteBuffer source, long offset) {
            file.write(source, offset);
        }

        @Override
        public long sizeBytes() {
            return file.sizeBytes();
        }

        @Override
        public void truncate(long sizeBytes) {
            file.truncate(sizeBytes);
        }

        @Override
        public void extend(long sizeBytes) {
            file.extend(sizeBytes);
        }

        @Override
        public void sync() {
            // --unsafe-no-fsync: no sync
        }

        @Override
        public void syncAll() {
            // --unsafe-no-fsync: no sync
        }

        @Override
        public boolean tryLock() {
            return file.tryLock();
        }

        @Override
        public boolean tryLockShared() {
            return file.tryLockShared();
        }

        @Override
        public void close() {
            file.close();
        }
    }
}
