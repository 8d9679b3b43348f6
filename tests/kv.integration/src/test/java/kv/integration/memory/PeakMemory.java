package kv.integration.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kv.harness.ProcessMember;

/// Samples the memory of running members that the kernel cannot reclaim. Thread-safe.
final class PeakMemory implements AutoCloseable {

    private static final Pattern ANONYMOUS_KB = Pattern.compile("RssAnon:\\s+(\\d+)");
    private static final long SAMPLE_MS = 20;

    private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong recentPeakBytes = new AtomicLong();
    private final AtomicLong overallPeakBytes = new AtomicLong();

    /// @param members members that have been started
    PeakMemory(List<ProcessMember> members) {
        sampler.scheduleWithFixedDelay(
                () -> members.forEach(this::sample), 0, SAMPLE_MS, TimeUnit.MILLISECONDS);
    }

    private void sample(ProcessMember member) {
        long bytes = anonymousBytes(member.process().pid());
        recentPeakBytes.accumulateAndGet(bytes, Math::max);
        overallPeakBytes.accumulateAndGet(bytes, Math::max);
    }

    private static long anonymousBytes(long pid) {
        try {
            Matcher found = ANONYMOUS_KB.matcher(
                    Files.readString(Path.of("/proc", Long.toString(pid), "status")));
            return found.find() ? Long.parseLong(found.group(1)) << 10 : 0;
        } catch (IOException ended) {
            return 0;
        }
    }

    /// The peak memory of any one member since the last call of this method.
    long takeRecentBytes() {
        return recentPeakBytes.getAndSet(0);
    }

    /// The peak memory of any one member since the sampling began.
    long overallBytes() {
        return overallPeakBytes.get();
    }

    @Override
    public void close() {
        sampler.shutdownNow();
    }
}
