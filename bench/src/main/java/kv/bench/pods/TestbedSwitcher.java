package kv.bench.pods;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.Readings;

/// Keeps several filled clusters and runs one at a time, so that each is filled only once. The
/// others are suspended: they take no CPU time, and cannot do background work unmeasured. Used by
/// one thread.
final class TestbedSwitcher implements AutoCloseable {

    private final Path directory;
    private final int warmUpRate;
    private final int warmUpSeconds;
    private final Map<Key, PodTestbed> testbeds = new HashMap<>();
    private Predicate<Contest.Turn> getsQuotas = _ -> false;
    private PodTestbed running;

    /// Identifies a cluster. The server is identified by its `Readings` object, because both
    /// compared servers may be the same program.
    private record Key(Readings server, PodTestbed.Size size) {
    }

    TestbedSwitcher(Path directory, int warmUpRate, int warmUpSeconds) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.warmUpRate = warmUpRate;
        this.warmUpSeconds = warmUpSeconds;
    }

    /// Selects the clusters that get [PodQuotas] before they are filled.
    void defineQuotasIf(Predicate<Contest.Turn> condition) {
        getsQuotas = condition;
    }

    /// Suspends the running cluster, and returns the cluster for this server and size. That cluster
    /// is resumed, or on first use started, filled and warmed up.
    PodTestbed switchTo(Contest.Turn turn, PodTestbed.Size size)
            throws IOException, InterruptedException {
        Key key = new Key(turn.readings(), size);
        PodTestbed testbed = testbeds.get(key);
        if (running != null) {
            running.load().stop();
            if (running != testbed) {
                running.cluster().suspend();
            }
        }
        running = testbed;
        if (testbed == null) {
            running = prepare(turn, size);
            testbeds.put(key, running);
        } else {
            testbed.cluster().resume();
        }
        return running;
    }

    private PodTestbed prepare(Contest.Turn turn, PodTestbed.Size size)
            throws IOException, InterruptedException {
        PodTestbed testbed =
                PodTestbed.start(turn, Files.createTempDirectory(directory, "servers"), size);
        try {
            long term = testbed.highestTerm();
            if (getsQuotas.test(turn)) {
                PodQuotas.define(testbed);
            }
            testbed.fill();
            testbed.warmUp(warmUpRate, warmUpSeconds);
            if (size.memberCount() > 1) {
                turn.read(Measure.PODS_FILL_ELECTIONS, testbed.highestTerm() - term);
            }
            return testbed;
        } catch (RuntimeException failure) {
            testbed.close();
            throw failure;
        }
    }

    @Override
    public void close() {
        testbeds.values().forEach(PodTestbed::close);
    }
}
