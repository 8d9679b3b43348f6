package kv.bench.production;

import static kv.bench.contest.ServerCluster.MEMBERS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import kv.bench.contest.BenchCertificates;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.kube.KubeLoad;
import kv.bench.load.Clients;
import kv.bench.load.LoadResult;

/// The environment of one trial run: starts servers with TLS, connects to them, and records
/// measurements.
record TrialEnvironment(Contest.Turn turn, BenchCertificates certificates) {

    /// A load's figures are valid only with at least this many successful requests per failure.
    private static final int MIN_SUCCESSES_PER_FAILURE = 100;

    /// The result of a measured period of load, and the members' CPU time in that period.
    record LoadCost(LoadResult load, double cpuSeconds) {

        double cpuMsPerRequest() {
            return cpuSeconds * 1e3 / load.answered();
        }
    }

    /// One step of a trial, which may fail without stopping the later steps.
    interface Step {

        void run() throws IOException, InterruptedException;
    }

    /// A benchmark that starts its servers in the given environment, and records measurements
    /// there.
    interface Trial {

        void run(TrialEnvironment env) throws IOException, InterruptedException;
    }

    /// Adapts a trial to `Contest`: creates a new environment for each run, and deletes the run's
    /// files afterwards.
    static Contest.Trial asContestTrial(Trial trial) {
        return turn -> {
            trial.run(new TrialEnvironment(turn,
                    BenchCertificates.create(turn.directory().resolve("tls"))));
            Contest.wipe(turn.directory());
        };
    }

    /// Starts three members, without waiting for them. The interval of watch progress notifications
    /// is the one that kubeadm sets.
    ServerCluster launchCluster() throws IOException {
        return ServerCluster.launch(turn.binary(), newDirectory(), MEMBERS, member -> {
            member.secure(certificates);
            member.addFlags("--watch-progress-notify-interval", "5s");
        });
    }

    /// A single member that is not started yet, and has no data.
    ServerProcess newMember() throws IOException {
        ServerProcess member = new ServerProcess(turn.binary(), newDirectory());
        member.secure(certificates);
        return member;
    }

    Path newDirectory() throws IOException {
        return Files.createTempDirectory(turn.directory(), "servers");
    }

    Clients connect(List<String> endpoints, int connections) {
        return Clients.connect(endpoints, connections, certificates.clientTls());
    }

    /// Measures the latencies and the members' CPU time of a running load, from now on for `time`.
    LoadCost measureLoad(ServerCluster cluster, KubeLoad load, Duration time)
            throws InterruptedException {
        reportFailures(load.takeWindow().writes());
        double cpu = cluster.cpuSeconds();
        cluster.pause(time);
        return new LoadCost(requireFewFailures(load.takeWindow().writes()),
                cluster.cpuSeconds() - cpu);
    }

    /// Prints the failed requests of a load, and throws if too many have failed for valid figures.
    LoadResult requireFewFailures(LoadResult result) {
        reportFailures(result);
        if (result.answered() == 0
                || result.failures() > result.answered() / MIN_SUCCESSES_PER_FAILURE) {
            throw new IllegalStateException(
                    "only " + result.answered() + " requests have succeeded");
        }
        return result;
    }

    /// Prints the failed requests of a load.
    void reportFailures(LoadResult result) {
        if (result.failure() != null) {
            turn.progress().accept(String.format(Locale.ROOT, "  %,d failed, the first with: %s",
                    result.failures(), result.failure().getMessage()));
        }
    }

    /// Runs all steps, which share servers, even if some fail. Then throws if any has failed.
    void runAll(List<Step> steps) throws InterruptedException {
        List<String> failures = new ArrayList<>();
        for (Step step : steps) {
            try {
                step.run();
            } catch (IOException | RuntimeException failure) {
                failures.add(failure.toString());
            }
        }
        if (!failures.isEmpty()) {
            throw new IllegalStateException(String.join("; ", failures));
        }
    }

    static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    void recordMeasure(Measure measure, double value) {
        turn.read(measure, value);
    }
}
