package kv.store.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;

/// A file on the real disk, accessed through a FileChannel. Confined to the thread that opened it.
final class ChannelFile implements StoreFile {

    private final FileChannel channel;
    private Path path;

    ChannelFile(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    @Override
    public Path path() {
        return path;
    }

    @Override
    public void renamed(Path to) {
        path = to;
    }

    @Override
    public int read(ByteBuffer target, long offset) {
        int total = 0;
        try {
            while (target.hasRemaining()) {
                int read = channel.read(target, offset + total);
                if (read < 0) {
                    break;
                }
                total += read;
            }
        } catch (IOException failed) {
            throw BrokenStore.reading(path, offset + total, failed);
        }
        return total;
    }

    @Override
    public void write(ByteBuffer source, long offset) {
        long at = offset;
        try {
            while (source.hasRemaining()) {
                at += channel.write(source, at);
            }
        } catch (IOException failed) {
            throw BrokenStore.writing(path, at, source.remaining(), freeBytes(), failed);
        }
    }

    @Override
    public long sizeBytes() {
        try {
            return channel.size();
        } catch (IOException failed) {
            throw BrokenStore.reading(path, BrokenStore.NO_OFFSET, failed);
        }
    }

    @Override
    public void truncate(long sizeBytes) {
        try {
            channel.truncate(sizeBytes);
        } catch (IOException failed) {
            throw BrokenStore.writing(path, sizeBytes, 0, freeBytes(), failed);
        }
    }

    @Override
    public void extend(long sizeBytes) {
        if (sizeBytes > sizeBytes()) {
            write(ByteBuffer.allocate(1), sizeBytes - 1);
        }
    }

    @Override
    public void sync() {
        force(false);
    }

    @Override
    public void syncAll() {
        force(true);
    }

    private void force(boolean everything) {
        try {
            channel.force(everything);
        } catch (IOException failed) {
            throw BrokenStore.syncing(path, failed);
        }
    }

    @Override
    public boolean tryLock() {
        return tryLock(false);
    }

    @Override
    public boolean tryLockShared() {
        return tryLock(true);
    }

    private boolean tryLock(boolean shared) {
        try {
            return channel.tryLock(0, Long.MAX_VALUE, shared) != null;
        } catch (OverlappingFileLockException heldByUs) {
            return false;
        } catch (IOException failed) {
            throw BrokenStore.naming(path, failed);
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException failed) {
            throw BrokenStore.naming(path, failed);
        }
    }

    /// Free bytes on the disk, for the message of a failed write. If the number is unknown, the
    /// disk is assumed not to be full.
    private long freeBytes() {
        try {
            return DiskFiles.INSTANCE.freeBytes(path);
        } catch (IOException unknown) {
            return Long.MAX_VALUE;
        }
    }
}
