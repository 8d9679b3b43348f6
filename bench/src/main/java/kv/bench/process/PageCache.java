package kv.bench.process;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Puts files into Linux's page cache and takes them out, without privileges. Pages that a process
/// has mapped stay in it. Files may vanish meanwhile. Thread-safe.
public final class PageCache {

    static final MethodHandle CLOSE = function("close", ValueLayout.JAVA_INT);

    private static final int O_RDONLY = 0;
    private static final int POSIX_FADV_DONTNEED = 4;
    private static final int BUFFER_BYTES = 1 << 20;
    private static final MethodHandle OPEN =
            function("open", ValueLayout.ADDRESS, ValueLayout.JAVA_INT);
    private static final MethodHandle SYNC = function("fdatasync", ValueLayout.JAVA_INT);
    private static final MethodHandle ADVISE = function("posix_fadvise", ValueLayout.JAVA_INT,
            ValueLayout.JAVA_LONG, ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT);

    private PageCache() {
    }

    @SuppressWarnings("restricted")
    static MethodHandle function(String name, MemoryLayout... parameters) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, parameters));
    }

    /// Syncs and evicts all files below a directory.
    public static void evict(Path directory) {
        files(directory).forEach(file -> evictFile(file, true));
    }

    /// Evicts the unchanged pages of all files below a directory, and waits for no write.
    public static void evictUnchanged(Path directory) {
        files(directory).forEach(file -> evictFile(file, false));
    }

    private static void evictFile(Path file, boolean sync) {
        boolean evicted = false;
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = (int) OPEN.invoke(arena.allocateFrom(file.toString()), O_RDONLY);
            if (descriptor >= 0) {
                evicted = (!sync || (int) SYNC.invoke(descriptor) == 0)
                        && (int) ADVISE.invoke(descriptor, 0L, 0L, POSIX_FADV_DONTNEED) == 0;
                CLOSE.invoke(descriptor);
            }
        } catch (Throwable e) {
            throw new IllegalStateException("cannot evict " + file, e);
        }
        if (!evicted && Files.exists(file)) {
            throw new IllegalStateException("cannot evict " + file);
        }
    }

    /// Reads the selected files below a directory, one after the other.
    public static void load(Path directory, Predicate<Path> selected) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
        for (Path file : files(directory).filter(selected).toList()) {
            try (FileChannel channel = FileChannel.open(file)) {
                while (channel.read(buffer) >= 0) {
                    buffer.clear();
                }
            } catch (NoSuchFileException deleted) {
                // The server no longer needs it.
            }
        }
    }

    /// Unlike `Files.walk`, this bears files that vanish.
    private static Stream<Path> files(Path path) {
        String[] names = path.toFile().list();
        return names == null ? Stream.of(path)
                : Stream.of(names).sorted().map(path::resolve).flatMap(PageCache::files);
    }
}
