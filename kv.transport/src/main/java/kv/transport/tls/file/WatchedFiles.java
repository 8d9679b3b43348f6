package kv.transport.tls.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import kv.net.FileThreads;

/// The content of files that may be replaced while they are in use, such as a certificate and its
/// key. Other threads check them twice a second and read them after a change, so nobody who needs
/// the content waits for a file. The checks end when this object is closed or no longer referenced.
/// Any thread.
///
/// @param <T> the parsed content
public final class WatchedFiles<T> implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(WatchedFiles.class.getName());
    /// The attributes that show whether a file has changed. They contain the inode's change time:
    /// unlike the modification time, it cannot be preserved by a copy, and it also changes with the
    /// permissions.
    private static final String STATE_ATTRIBUTES = "unix:ctime,ino,size";
    private static final long CHECK_INTERVAL_MS = 500;
    private static final long HANG_WARNING_MS = 5_000;
    private static final Executor THREADS = FileThreads.parallel("kvd-files");
    private static final FileCheckTimer TIMER = new FileCheckTimer(
            CompletableFuture.delayedExecutor(
                    CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS, Runnable::run), THREADS);

    private final List<Path> files;
    private final Callable<T> reader;
    private final Executor threads;
    private final FileCheckTimer.Watch watch = new TimerWatch();
    /// Completes when the newest check has read the attributes of the files. Guarded by this
    /// object's lock, like [#missedTicks].
    private CompletableFuture<Void> stateCheck = CompletableFuture.completedFuture(null);
    private long missedTicks;
    private volatile Version<T> latest;
    private volatile Runnable afterRead = () -> { };
    /// The attributes of the files before the newest read; empty if that read must be repeated.
    /// This object's lock guards this field and [#readCount], and is never held during file I/O.
    private List<Object> lastSeenState;
    private long readCount;

    /// The outcome of a read.
    ///
    /// @param <T> the parsed content
    /// @param number the sequence number of the read; higher for a later read
    /// @param content the content from the last successful read
    /// @param failure why this read has failed; empty if it has succeeded
    public record Version<T>(long number, T content, Optional<String> failure) {
    }

    /// Records the current attributes of the files. The caller then reads the files, and calls
    /// [#start].
    ///
    /// @param reader reads and parses the files
    public WatchedFiles(List<Path> files, Callable<T> reader) {
        this(files, reader, THREADS);
    }

    WatchedFiles(List<Path> files, Callable<T> reader, Executor threads) {
        this.threads = threads;
        this.files = List.copyOf(files);
        this.reader = reader;
        lastSeenState = state(files);
    }

    /// Begins to check the files for changes.
    ///
    /// @param content what the caller has read since it has created this object
    public WatchedFiles<T> start(T content) {
        latest = new Version<>(0, content, Optional.empty());
        if (!files.isEmpty()) {
            TIMER.add(watch);
        }
        return this;
    }

    /// Sets the action that runs on the reading thread whenever [#latest] may have changed.
    public void afterEachRead(Runnable action) {
        afterRead = action;
    }

    /// The latest read result. It is the same object until a read has a new result. Never waits.
    public Version<T> latest() {
        return latest;
    }

    private final class TimerWatch implements FileCheckTimer.Watch {

        @Override
        public boolean hasChanged() {
            List<Object> state = state(files);
            synchronized (WatchedFiles.this) {
                return !state.equals(lastSeenState);
            }
        }

        @Override
        public void startCheck() {
            tick();
        }
    }

    private synchronized void tick() {
        if (stateCheck.isDone()) {
            var next = new CompletableFuture<Void>();
            threads.execute(() -> check(next));
            stateCheck = next;
            missedTicks = 0;
        } else if (++missedTicks == HANG_WARNING_MS / CHECK_INTERVAL_MS) {
            warnOfHang();
        }
    }

    /// Reads the files if their attributes have changed. The next check does not wait for this
    /// read, so a file that hangs can be replaced.
    private void check(CompletableFuture<Void> stateKnown) {
        long number = nextReadNumber(state(files));
        stateKnown.complete(null);
        if (number > 0) {
            var ended = new CompletableFuture<Void>();
            ended.orTimeout(HANG_WARNING_MS, TimeUnit.MILLISECONDS)
                    .exceptionally(failure -> warnOfHang());
            read(number);
            ended.complete(null);
            afterRead.run();
        }
    }

    private Void warnOfHang() {
        LOG.log(System.Logger.Level.WARNING,
                "a file does not respond; its previous content stays in use: " + files);
        return null;
    }

    private static List<Object> state(List<Path> files) {
        return files.stream().<Object>map(file -> {
            try {
                return Files.readAttributes(file, STATE_ATTRIBUTES);
            } catch (IOException e) {
                return "unreadable";
            }
        }).toList();
    }

    /// @return the sequence number for a new read, or 0 if the files are unchanged and need no read
    private synchronized long nextReadNumber(List<Object> state) {
        if (state.equals(lastSeenState)) {
            return 0;
        }
        lastSeenState = state;
        return ++readCount;
    }

    private void read(long number) {
        try {
            onReadSuccess(number, reader.call());
        } catch (Exception e) {
            onReadFailure(number, e);
        }
    }

    private synchronized void onReadSuccess(long number, T content) {
        if (number > latest.number()) {
            latest = new Version<>(number, content, Optional.empty());
        }
    }

    private synchronized void onReadFailure(long number, Exception failure) {
        Optional<String> text = Optional.of(
                failure.getMessage() == null ? failure.toString() : failure.getMessage());
        if (number > latest.number() && !text.equals(latest.failure())) {
            latest = new Version<>(number, latest.content(), text);
        }
        // A read error may be temporary, unlike an error in the content.
        if ((failure instanceof BadTlsFile ? failure.getCause() : failure) instanceof IOException) {
            lastSeenState = List.of();
        }
    }

    /// Stops checking the files for changes. The content stays available.
    @Override
    public void close() {
        TIMER.remove(watch);
    }
}
