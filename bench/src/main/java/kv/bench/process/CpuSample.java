package kv.bench.process;

import java.util.Map;

/// The CPU time of a process so far.
///
/// @param compilerNs the part of Java's compilers, by thread
public record CpuSample(long allNs, Map<String, Long> compilerNs) {

    public static CpuSample of(ProcessCosts process) {
        return new CpuSample(process.cpuNanos(), process.compilerNanos());
    }

    public long allNsSince(CpuSample earlier) {
        return allNs - earlier.allNs;
    }

    /// The time without the compilers. A compiler thread that has ended meanwhile counts as work,
    /// so that it cannot favour kvd.
    public long workNsSince(CpuSample earlier) {
        return allNsSince(earlier) - compilerNs.entrySet().stream().mapToLong(thread ->
                thread.getValue() - earlier.compilerNs.getOrDefault(thread.getKey(), 0L)).sum();
    }
}
