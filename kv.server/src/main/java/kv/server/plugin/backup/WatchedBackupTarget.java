package kv.server.plugin.backup;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.StoredObject;

/// Numbers the running calls to a backup target, so that another thread can see one hang. A
/// transfer may take hours, so each block of bytes counts as a call of its own. The target is
/// closed by its owner. Any thread.
public final class WatchedBackupTarget implements BackupTarget {

    private final BackupTarget target;
    private final AtomicLong lastNumber = new AtomicLong();
    private final Map<Thread, Long> running = new ConcurrentHashMap<>();

    private interface Call<T> {
        T run() throws IOException;
    }

    public WatchedBackupTarget(BackupTarget target) {
        this.target = target;
    }

    /// The number of the oldest running call; 0 if there is none.
    public long oldestCall() {
        return running.values().stream().min(Long::compare).orElse(0L);
    }

    private void beginCall() {
        running.put(Thread.currentThread(), lastNumber.incrementAndGet());
    }

    private <T> T watch(Call<T> call) throws IOException {
        beginCall();
        try {
            return call.run();
        } finally {
            running.remove(Thread.currentThread());
        }
    }

    @Override
    public void write(String name, Content content) throws IOException {
        Content inBlocks = stored -> content.writeTo(new FilterOutputStream(stored) {
            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                beginCall();
                out.write(source, offset, length);
            }
        });
        watch(() -> {
            target.write(name, Content.withEstimate(content.estimatedBytes(), inBlocks));
            return null;
        });
    }

    @Override
    public InputStream read(String name) throws IOException {
        return new FilterInputStream(watch(() -> target.read(name))) {
            @Override
            public int read() throws IOException {
                return watch(in::read);
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                return watch(() -> in.read(into, offset, length));
            }
        };
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
        return watch(() -> target.list(prefix, after, limit));
    }

    @Override
    public void delete(String name) throws IOException {
        watch(() -> {
            target.delete(name);
            return null;
        });
    }
}
