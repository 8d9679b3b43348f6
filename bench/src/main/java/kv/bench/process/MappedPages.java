package kv.bench.process;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

/// Evicts the pages of mapped files, which [PageCache] cannot. That needs `CAP_SYS_NICE`, unless no
/// file is mapped. Thread-safe.
public final class MappedPages {

    // The same on x86-64 and ARM64.
    private static final long PIDFD_OPEN = 434;
    private static final long PROCESS_MADVISE = 440;
    private static final long MADV_PAGEOUT = 21;
    /// Linux handles less than 2 GiB in one call.
    private static final long STEP_BYTES = 1 << 30;
    private static final MethodHandle SYSCALL = PageCache.function("syscall",
            Collections.nCopies(6, ValueLayout.JAVA_LONG).toArray(MemoryLayout[]::new));

    private MappedPages() {
    }

    /// Evicts what the children of this process have mapped of the files below a directory.
    public static void evict(Path directory) throws IOException {
        String prefix = directory.toRealPath() + "/";
        for (ProcessHandle child : ProcessHandle.current().children().toList()) {
            for (String mapping : mappings(child, prefix)) {
                if (!pageOut(child, mapping) && mappings(child, prefix).contains(mapping)) {
                    throw new IOException("evicting a mapped file needs CAP_SYS_NICE: " + mapping);
                }
            }
        }
    }

    private static List<String> mappings(ProcessHandle process, String prefix) {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "maps"))
                    .stream().filter(line -> line.contains(prefix)).toList();
        } catch (IOException ended) {
            return List.of();
        }
    }

    private static boolean pageOut(ProcessHandle process, String mapping) throws IOException {
        String[] words = mapping.split("[- ]");
        long end = Long.parseLong(words[1], 16);
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = (int) SYSCALL.invoke(PIDFD_OPEN, process.pid(), 0, 0, 0, 0);
            boolean evicted = true;
            for (long from = Long.parseLong(words[0], 16); from < end; from += STEP_BYTES) {
                MemorySegment range = arena.allocateFrom(
                        ValueLayout.JAVA_LONG, from, Math.min(STEP_BYTES, end - from));
                evicted &= (int) SYSCALL.invoke(
                        PROCESS_MADVISE, descriptor, range.address(), 1, MADV_PAGEOUT, 0) > 0;
            }
            PageCache.CLOSE.invoke(descriptor);
            return evicted;
        } catch (Throwable e) {
            throw new IOException("cannot evict " + mapping, e);
        }
    }
}
