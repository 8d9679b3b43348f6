package kv.daemon.backup.output;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.StoredObject;
import kv.member.loop.Clock;
import org.junit.jupiter.api.Test;

class RetryingBackupTargetTest implements Clock, BackupTarget {

    private static final byte[] CONTENT = {1, 2, 3, 4, 5};

    private final RetryingBackupTarget retrying =
            new RetryingBackupTarget(this, this, new PrintStream(OutputStream.nullOutputStream()));
    private long nowMs;
    private long outageEndMs;

    @Test
    void resumesAnObjectAfterAnOutage() throws IOException {
        try (InputStream in = retrying.read("a")) {
            assertArrayEquals(new byte[] {1, 2}, in.readNBytes(2));
            outageEndMs = 60_000;
            assertArrayEquals(new byte[] {3, 4, 5}, in.readAllBytes());
        }
    }

    @Test
    void repeatsNeitherTheFirstCallNorAMissingObjectNorForEver() throws IOException {
        outageEndMs = 1;
        assertThrows(IOException.class, () -> retrying.list(""));
        outageEndMs = 0;
        retrying.list("");
        assertThrows(NoSuchFileException.class, () -> retrying.read("b"));
        assertEquals(0, nowMs);
        outageEndMs = Long.MAX_VALUE;
        assertThrows(IOException.class, () -> retrying.list(""));
        assertEquals(10, TimeUnit.MILLISECONDS.toMinutes(nowMs));
    }

    @Test
    void doesNotWaitForTheRightToReadAFile() throws IOException {
        retrying.list("");
        assertThrows(IOException.class, () -> retrying.read("private"));
        assertEquals(0, nowMs);
    }

    private void failDuringOutage() throws IOException {
        if (nowMs < outageEndMs) {
            throw new IOException("status 503");
        }
    }

    @Override
    public InputStream read(String name) throws IOException {
        failDuringOutage();
        if (name.equals("private")) {
            throw new IOException("this user may not read it", new AccessDeniedException(name));
        }
        if (!name.equals("a")) {
            throw new NoSuchFileException(name);
        }
        return new FilterInputStream(new ByteArrayInputStream(CONTENT)) {
            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                int count = in.read(into, offset, length);
                failDuringOutage();
                return count;
            }
        };
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
        failDuringOutage();
        return List.of();
    }

    @Override
    public void write(String name, Content content) {
        throw new AssertionError("readers do not write");
    }

    @Override
    public void delete(String name) {
        throw new AssertionError("readers do not delete");
    }

    @Override
    public long nowNs() {
        return TimeUnit.MILLISECONDS.toNanos(nowMs);
    }

    @Override
    public long unixMs() {
        return nowMs;
    }

    @Override
    public void delay(long delayMs) {
        nowMs += delayMs;
    }
}
