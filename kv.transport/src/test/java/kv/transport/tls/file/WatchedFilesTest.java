package kv.transport.tls.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import kv.testing.Polling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WatchedFilesTest {

    @TempDir
    private Path directory;

    @Test
    void aFileThatHangsKeepsItsContentAndCanBeReplaced() throws IOException {
        Path file = Files.writeString(directory.resolve("list"), "old");
        var hangs = new CompletableFuture<Void>();
        var released = new CompletableFuture<String>();
        try (var watched = new WatchedFiles<>(List.of(file),
                () -> hangs.complete(null) ? released.join() : Files.readString(file))) {
            watched.start("old");
            Files.writeString(file, "hangs");
            hangs.join();
            assertEquals("old", watched.latest().content());
            Files.writeString(file, "newest");
            Polling.await(() -> watched.latest().content().equals("newest"));
        } finally {
            released.complete("hangs");
        }
    }

    @Test
    void theChecksOutliveALackOfThreads() throws IOException {
        Path file = Files.writeString(directory.resolve("list"), "old");
        var first = new AtomicBoolean(true);
        try (var watched = new WatchedFiles<>(List.of(file), () -> Files.readString(file), task -> {
            if (first.getAndSet(false)) {
                throw new InternalError("unable to create native thread");
            }
            Thread.ofPlatform().daemon().start(task);
        })) {
            watched.start("old");
            Files.writeString(file, "newer");
            Polling.await(() -> watched.latest().content().equals("newer"));
        }
    }

    @Test
    void repeatsAReadThatHasFailedAndKeepsTheContentMeanwhile() throws IOException {
        Path file = Files.writeString(directory.resolve("list"), "old");
        var failing = new AtomicBoolean(true);
        try (var watched = new WatchedFiles<>(List.of(file), () -> {
            if (failing.get()) {
                throw new IOException("too many open files");
            }
            return Files.readString(file);
        })) {
            watched.start("old");
            Files.writeString(file, "newer");
            Polling.await(() -> watched.latest().failure().isPresent());
            assertEquals("old", watched.latest().content());
            failing.set(false);
            Polling.await(() -> watched.latest().content().equals("newer"));
            assertEquals(Optional.empty(), watched.latest().failure());
        }
    }
}
