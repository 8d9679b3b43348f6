package kv.member.backup;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.StoredObject;

/// Wraps a backup target and counts the bytes written to it. After this wrapper is closed, jobs
/// that still run can no longer change the target; the target itself is closed by its owner.
final class ByteCountingTarget implements BackupTarget {

    private final BackupTarget target;
    private final AtomicLong writtenBytes = new AtomicLong();
    private volatile boolean closed;

    ByteCountingTarget(BackupTarget target) {
        this.target = target;
    }

    long writtenBytes() {
        return writtenBytes.get();
    }

    @Override
    public void write(String name, Content content) throws IOException {
        AtomicLong bytes = new AtomicLong();
        requireOpen().write(name, Content.withEstimate(content.estimatedBytes(),
                out -> content.writeTo(counting(out, bytes))));
        writtenBytes.addAndGet(bytes.get());
    }

    private static OutputStream counting(OutputStream stored, AtomicLong bytes) {
        return new FilterOutputStream(stored) {
            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                out.write(source, offset, length);
                bytes.addAndGet(length);
            }
        };
    }

    @Override
    public InputStream read(String name) throws IOException {
        return requireOpen().read(name);
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
        return requireOpen().list(prefix, after, limit);
    }

    @Override
    public void delete(String name) throws IOException {
        requireOpen().delete(name);
    }

    private BackupTarget requireOpen() throws IOException {
        if (closed) {
            throw new IOException("the member has stopped");
        }
        return target;
    }

    @Override
    public void close() {
        closed = true;
    }
}
