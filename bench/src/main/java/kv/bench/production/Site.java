package kv.bench.production;

import static kv.bench.contest.ServerCluster.MEMBERS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import kv.bench.contest.Certificates;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.kube.KubeLoad;
import kv.bench.load.Clients;
import kv.bench.load.LoadResult;

/// Starts the servers of a turn with TLS, and connects to them.
record Site(Contest.Turn turn, Certificates certificates) {

    /// A load is accepted if at most one in this many requests fails.
    private static final int BEARABLE = 100;

    /// A part of a load, and what the members have spent on it.
    record Spent(LoadResult load, double cpuSeconds) {

        double cpuMillis() {
            return cpuSeconds * 1e3 / load.answered();
        }
    }

    /// A part of a trial.
    interface Step {

        void run() throws IOException, InterruptedException;
    }

    /// Measures rows.
    interface Trial {

        void run(Site site) throws IOException, InterruptedException;
    }

    /// Gives each turn of a trial its site, and deletes its files afterwards.
    static Contest.Trial of(Trial trial) {
        return turn -> {
            trial.run(new Site(turn, Certificates.create(turn.directory().resolve("tls"))));
            Contest.wipe(turn.directory());
        };
    }

    /// Starts three members, without waiting for them. The interval is that of kubeadm.
    ServerCluster launch() throws IOException {
        return ServerCluster.launch(turn.binary(), newDirectory(), MEMBERS, member -> {
            member.secure(certificates);
            member.addFlags("--watch-progress-notify-interval", "5s");
        });
    }

    /// A single member that is not started yet, and has no data.
    ServerProcess member() throws IOException {
        ServerProcess member = new ServerProcess(turn.binary(), newDirectory());
        member.secure(certificates);
        return member;
    }

    Path newDirectory() throws IOException {
        return Files.createTempDirectory(turn.directory(), "servers");
    }

    Clients connect(List<String> endpoints, int connections) {
        return Clients.connect(endpoints, connections, certificates.client());
    }

    /// Measures a running load from now on.
    Spent observe(ServerCluster cluster, KubeLoad load, Duration time) throws InterruptedException {
        report(load.window().writes());
        double cpu = cluster.cpuSeconds();
        cluster.pause(time);
        return new Spent(accept(load.window().writes()), cluster.cpuSeconds() - cpu);
    }

    /// Prints the failed requests of a load, and fails if they spoil its figures.
    LoadResult accept(LoadResult result) {
        report(result);
        if (result.answered() == 0 || result.failures() > result.answered() / BEARABLE) {
            throw new IllegalStateException(
                    "only " + result.answered() + " requests have succeeded");
        }
        return result;
    }

    /// Prints the failed requests of a load.
    void report(LoadResult result) {
        if (result.failure() != null) {
            turn.progress().accept(String.format(Locale.ROOT, "  %,d failed, the first with: %s",
                    result.failures(), result.failure().getMessage()));
        }
    }

    /// Runs steps that share servers. One that fails does not keep the later ones from running.
    void attempt(List<Step> steps) throws InterruptedException {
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

    void read(Measure measure, double value) {
        turn.read(measure, value);
    }
}
