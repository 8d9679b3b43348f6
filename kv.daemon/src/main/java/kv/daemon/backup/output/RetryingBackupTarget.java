package kv.daemon.backup.output;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.StoredObject;
import kv.api.spi.backup.UnreadableObject;
import kv.member.loop.Clock;

/// A backup target that retries calls during an outage, because a failed restore would have to
/// start over. Nothing is retried until one call has succeeded: an earlier failure is more likely a
/// wrong URL or password. Only commands use it, so it [reads ahead][BackupTarget#readAhead]. Any
/// thread.
public final class RetryingBackupTarget implements BackupTarget {

    private static final long FIRST_PAUSE_MS = 250;
    private static final long MAX_PAUSE_MS = 10_000;
    private static final long RETRY_TIMEOUT_MS = TimeUnit.MINUTES.toMillis(10);

    private final BackupTarget target;
    private final Clock clock;
    private final PrintStream err;
    private volatile boolean anyCallSucceeded;
    private volatile boolean closed;

    private interface Call<T> {
        T run() throws IOException;
    }

    /// @param err receives a warning for each failure
    public RetryingBackupTarget(BackupTarget target, Clock clock, PrintStream err) {
        this.target = target;
        this.clock = clock;
        this.err = err;
    }

    private <T> T retry(Call<T> call) throws IOException {
        long beginNs = clock.nowNs();
        for (long pauseMs = FIRST_PAUSE_MS;; pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
            try {
                T result = call.run();
                anyCallSucceeded = true;
                return result;
            } catch (NoSuchFileException | AccessDeniedException | UnreadableObject lasting) {
                throw lasting;
            } catch (IOException failed) {
                if (!anyCallSucceeded || closed
                        || failed.getCause() instanceof AccessDeniedException
                        || TimeUnit.NANOSECONDS.toMillis(clock.nowNs() - beginNs)
                                >= RETRY_TIMEOUT_MS) {
                    throw failed;
                }
                err.println("warning: " + failed.getMessage() + "; trying again");
                clock.delay(pauseMs);
            }
        }
    }

    @Override
    public void write(String name, Content content) throws IOException {
        target.write(name, content); // not retried: the content can be written only once
    }

    @Override
    public InputStream read(String name) throws IOException {
        return new ResumingStream(name, retry(() -> target.readAhead(name)));
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
        return retry(() -> target.list(prefix, after, limit));
    }

    @Override
    public void delete(String name) throws IOException {
        retry(() -> {
            target.delete(name);
            return name;
        });
    }

    @Override
    public void close() throws IOException {
        closed = true;
        target.close();
    }

    /// A stream that reopens its object after a read failure, and skips the bytes already
    /// delivered. It then no longer reads ahead, because on a narrow link, requests that share it
    /// may all time out.
    private final class ResumingStream extends InputStream {

        private final String name;
        private InputStream in;
        private boolean lastReadFailed;
        private long deliveredBytes;

        ResumingStream(String name, InputStream in) {
            this.name = name;
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            return retry(() -> {
                if (lastReadFailed) {
                    InputStream broken = in;
                    in = target.read(name);
                    broken.close();
                    in.skipNBytes(deliveredBytes);
                }
                lastReadFailed = true;
                int count = in.read(into, offset, length);
                lastReadFailed = false;
                deliveredBytes += Math.max(count, 0);
                return count;
            });
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
