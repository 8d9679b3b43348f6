package kv.bench.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// CPU time, memory and I/O of a process. Thread-safe.
///
/// @param pid the id of a process on this machine
public record ProcessCosts(long pid) {

    /// Clock ticks per second in `/proc/pid/stat`; the value is 100 on all Linux systems that Java
    /// supports.
    private static final double TICKS = 100;
    private static final int UTIME = 11;
    private static final int CUTIME = 13;

    /// User and system time of the process since its start.
    public double cpuSeconds() {
        return statSeconds(UTIME);
    }

    /// User and system time of the child processes that have ended.
    public double endedChildrenCpuSeconds() {
        return statSeconds(CUTIME);
    }

    /// @param userField the field of a user time, which the system time follows
    private double statSeconds(int userField) {
        String stat = read("stat");
        // The fields start after the command name, which is in parentheses and may contain spaces.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return (Long.parseLong(fields[userField]) + Long.parseLong(fields[userField + 1])) / TICKS;
    }

    /// The CPU time of each living thread in nanoseconds, by its id. Unlike [#cpuSeconds()], it is
    /// exact enough for an idle process.
    public Map<String, Long> threadNanos() {
        Map<String, Long> nanos = new HashMap<>();
        readOfEachThread("schedstat").forEach(
                (thread, text) -> nanos.put(thread, Long.parseLong(text.split(" ")[0])));
        return nanos;
    }

    /// The CPU time of the process in nanoseconds, with the threads that have ended.
    public long cpuNanos() {
        return CpuClock.nanos(pid);
    }

    /// The part of [#threadNanos()] for Java's compilers; empty for a process without Java.
    public Map<String, Long> compilerNanos() {
        Map<String, String> names = readOfEachThread("comm");
        Map<String, Long> nanos = threadNanos();
        nanos.keySet().removeIf(thread -> !names.getOrDefault(thread, "").contains("CompilerThre"));
        return nanos;
    }

    /// The number of open files and sockets.
    public int openFiles() {
        return list("fd").size();
    }

    /// The number of open sockets.
    public long socketCount() {
        return list("fd").stream().filter(this::isSocket).count();
    }

    private boolean isSocket(String descriptor) {
        try {
            return Files.readSymbolicLink(Path.of("/proc", Long.toString(pid), "fd", descriptor))
                    .toString().startsWith("socket:");
        } catch (IOException closed) {
            return false;
        }
    }

    /// The names of the living threads, sorted.
    public List<String> threadNames() {
        return readOfEachThread("comm").values().stream().map(String::strip).sorted().toList();
    }

    private Map<String, String> readOfEachThread(String file) {
        Map<String, String> textById = new HashMap<>();
        for (String thread : list("task")) {
            try {
                textById.put(thread, read("task/" + thread + "/" + file));
            } catch (UncheckedIOException ended) {
                // The thread has just ended.
            }
        }
        return textById;
    }

    /// Resident memory of the process.
    public double rssMegabytes() {
        return megabytes("VmRSS:");
    }

    /// The largest resident memory since the start of the process.
    public double peakMegabytes() {
        return megabytes("VmHWM:");
    }

    /// Bytes that `read` and its relatives have returned, also from the page cache and from
    /// sockets. Mapped files and `recv` do not count.
    public long bytesRead() {
        return number("io", "rchar:");
    }

    /// Bytes that were fetched from a disk, also for mapped files.
    public long bytesFromDisk() {
        return number("io", "read_bytes:");
    }

    /// Bytes of the pages that the process has changed in files on a disk. Linux counts a whole
    /// folio, which may have a megabyte, even if it writes only one block of it.
    public long bytesDirtied() {
        return number("io", "write_bytes:");
    }

    private double megabytes(String name) {
        return number("status", name) / 1024.0;
    }

    private long number(String file, String name) {
        String line = read(file).lines()
                .filter(one -> one.startsWith(name))
                .findFirst()
                .orElseThrow();
        return Long.parseLong(line.replaceAll("\\D", ""));
    }

    private List<String> list(String folder) {
        try (Stream<Path> files = Files.list(Path.of("/proc", Long.toString(pid), folder))) {
            return files.map(file -> file.getFileName().toString()).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String read(String file) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(pid), file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
