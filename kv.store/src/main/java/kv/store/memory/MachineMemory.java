package kv.store.memory;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

/// The memory of the machine or container, as this process sees it.
final class MachineMemory {

    /// The lowest memory limit that the process can see. Java knows the limits of control groups,
    /// but in a system container only `/proc/meminfo` may show the limit.
    static final long TOTAL_BYTES =
            Math.min(totalBytesFromJvm(), totalBytesIn(Path.of("/proc/meminfo")));

    private MachineMemory() {
    }

    private static long totalBytesFromJvm() {
        long bytes = ManagementFactory.getOperatingSystemMXBean()
                instanceof OperatingSystemMXBean system ? system.getTotalMemorySize() : 0;
        return bytes > 0 ? bytes : Long.MAX_VALUE;
    }

    static long totalBytesIn(Path meminfo) {
        try {
            return Files.readAllLines(meminfo).stream()
                    .filter(line -> line.matches("MemTotal: +[1-9]\\d{0,14} kB"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
                    .findFirst().orElse(Long.MAX_VALUE);
        } catch (IOException hiddenOrNotLinux) {
            return Long.MAX_VALUE;
        }
    }
}
