package kv.bench.pods;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import kv.bench.load.LoadResult;
import kv.bench.process.ProcessCosts;

/// Measures the CPU time and I/O of the members, and the CPU time of the load generator, since the
/// meter's creation. Immutable.
final class CostMeter {

    private static final ProcessCosts GENERATOR_PROCESS =
            new ProcessCosts(ProcessHandle.current().pid());

    private final List<ProcessCosts> members;
    private final long startNs = System.nanoTime();
    private final double startGeneratorCpuSeconds = GENERATOR_PROCESS.cpuSeconds();
    private final double startCpuSeconds;
    private final double startReadBytes;
    private final double startDiskReadBytes;
    private final double startDirtiedBytes;
    private final long startWrittenBytes = bytesToDisks();

    /// The average costs of one write. CPU time is the sum over all members; bytes are per member.
    ///
    /// @param readKb KB read by system calls, including reads from the page cache
    /// @param writtenKb KB that the whole machine has written to its disks
    /// @param dirtiedKb KB of file pages that a member has changed
    /// @param generatorCpuMillis CPU time of the load generator
    record CostPerWrite(LoadResult writes, double cpuMillis, double readKb, double diskReadKb,
            double writtenKb, double dirtiedKb, double generatorCpuMillis) {

        double p99Ms() {
            return writes.millisAt(99);
        }

        @Override
        public String toString() {
            String costs = cpuMillis == 0 ? "" : String.format(Locale.ROOT,
                    ", CPU %.3f ms, to disk %.1f KB, dirtied %.1f KB, read %.1f KB,"
                            + " from disk %.1f KB",
                    cpuMillis, writtenKb, dirtiedKb, readKb, diskReadKb);
            return String.format(Locale.ROOT,
                    "%,.0f writes/s, p50 %.1f ms, p99 %.1f ms, slowest %.0f ms%s;"
                            + " generator %.3f ms", writes.throughput(), writes.millisAt(50),
                    p99Ms(), writes.millisAt(100), costs, generatorCpuMillis)
                    + (writes.failure() == null ? "" : "; " + writes.failures()
                            + " failed, the first with: " + writes.failure().getMessage());
        }
    }

    CostMeter(List<ProcessCosts> members) {
        this.members = members;
        this.startCpuSeconds = sum(ProcessCosts::cpuSeconds);
        this.startReadBytes = sum(ProcessCosts::bytesRead);
        this.startDiskReadBytes = sum(ProcessCosts::bytesFromDisk);
        this.startDirtiedBytes = sum(ProcessCosts::bytesDirtied);
    }

    private static long bytesToDisks() {
        try {
            return 1024 * Files.readAllLines(Path.of("/proc/vmstat")).stream()
                    .filter(line -> line.startsWith("pgpgout "))
                    .mapToLong(line -> Long.parseLong(line.split(" ")[1]))
                    .findFirst().orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private double sum(ToDoubleFunction<ProcessCosts> quantity) {
        return members.stream().mapToDouble(quantity).sum();
    }

    double elapsedSeconds() {
        return (System.nanoTime() - startNs) / 1e9;
    }

    double cpuSeconds() {
        return sum(ProcessCosts::cpuSeconds) - startCpuSeconds;
    }

    double generatorCpuSeconds() {
        return GENERATOR_PROCESS.cpuSeconds() - startGeneratorCpuSeconds;
    }

    /// Divides the costs since the meter's creation by the number of answered `writes`.
    CostPerWrite costPerWrite(LoadResult writes) {
        double millis = 1e3 / writes.answered();
        double kilobytes = 1e-3 / writes.answered() / members.size();
        return new CostPerWrite(writes, cpuSeconds() * millis,
                (sum(ProcessCosts::bytesRead) - startReadBytes) * kilobytes,
                (sum(ProcessCosts::bytesFromDisk) - startDiskReadBytes) * kilobytes,
                (bytesToDisks() - startWrittenBytes) * kilobytes,
                (sum(ProcessCosts::bytesDirtied) - startDirtiedBytes) * kilobytes,
                generatorCpuSeconds() * millis);
    }
}
