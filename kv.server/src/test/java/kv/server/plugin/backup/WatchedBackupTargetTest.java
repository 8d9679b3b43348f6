package kv.server.plugin.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.StoredObject;
import kv.testing.Polling;
import org.junit.jupiter.api.Test;

class WatchedBackupTargetTest {

    private final WatchedBackupTarget watched = new WatchedBackupTarget(new Target());
    /// What another thread would have seen during each call that has reached the target.
    private final List<Long> seen = new ArrayList<>();
    private final CompletableFuture<Void> mountIsBack = new CompletableFuture<>();

    @Test
    void eachCallAndEachBlockHasANumberOfItsOwn() throws IOException {
        watched.write("a", BackupTarget.Content.withEstimate(4, out -> {
            out.write(new byte[2]);
            out.write(new byte[2]);
        }));
        try (InputStream in = watched.read("a")) {
            assertEquals(0, watched.oldestCall());
            assertEquals(1, in.read());
            assertEquals(1, in.read(new byte[1]));
        }
        assertThrows(IOException.class, () -> watched.delete("a"));

        assertEquals(List.of(1L, 2L, 3L, 4L, 5L, 6L, 7L), seen);
        assertEquals(0, watched.oldestCall());
    }

    @Test
    void aProbeThatHangsStaysVisibleBesideLaterCalls() throws IOException {
        BackupProbe.start(watched);
        Polling.await("the probe", () -> watched.oldestCall() != 0);
        long probe = watched.oldestCall();
        watched.read("a").close();
        assertEquals(List.of(probe), seen);
        assertNotEquals(0, watched.oldestCall());

        mountIsBack.complete(null);
        Polling.await("its end", () -> watched.oldestCall() == 0);
    }

    private final class Target implements BackupTarget {

        private void onCall() {
            seen.add(watched.oldestCall());
        }

        @Override
        public void write(String name, Content content) throws IOException {
            assertEquals(4, content.estimatedBytes());
            onCall();
            content.writeTo(new OutputStream() {
                @Override
                public void write(int oneByte) {
                    throw new AssertionError("a block was split into bytes");
                }

                @Override
                public void write(byte[] source, int offset, int length) {
                    onCall();
                }
            });
        }

        @Override
        public InputStream read(String name) {
            onCall();
            return new InputStream() {
                @Override
                public int read() {
                    onCall();
                    return 1;
                }
            };
        }

        @Override
        public List<StoredObject> list(String prefix, String after, int limit) {
            mountIsBack.join();
            return List.of();
        }

        @Override
        public void delete(String name) throws IOException {
            onCall();
            throw new IOException("denied");
        }
    }
}
