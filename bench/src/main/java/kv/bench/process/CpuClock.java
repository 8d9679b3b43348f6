package kv.bench.process;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/// Reads the CPU-time clock of a process. `/proc` has that time only in hundredths of a second, or
/// without the threads that have ended. Thread-safe.
final class CpuClock {

    private static final MethodHandle FIND =
            PageCache.function("clock_getcpuclockid", ValueLayout.JAVA_INT, ValueLayout.ADDRESS);
    private static final MethodHandle READ =
            PageCache.function("clock_gettime", ValueLayout.JAVA_INT, ValueLayout.ADDRESS);

    private CpuClock() {
    }

    static long nanos(long pid) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment clock = arena.allocate(ValueLayout.JAVA_INT);
            MemorySegment time = arena.allocate(ValueLayout.JAVA_LONG, 2);
            if ((int) FIND.invokeExact((int) pid, clock) == 0
                    && (int) READ.invokeExact(clock.get(ValueLayout.JAVA_INT, 0), time) == 0) {
                return time.getAtIndex(ValueLayout.JAVA_LONG, 0) * 1_000_000_000
                        + time.getAtIndex(ValueLayout.JAVA_LONG, 1);
            }
        } catch (Throwable failure) {
            throw new IllegalStateException(failure);
        }
        throw new IllegalStateException("the process " + pid + " has ended");
    }
}
