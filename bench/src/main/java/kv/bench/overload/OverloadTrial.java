package kv.bench.overload;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import kv.bench.contest.BenchCertificates;
import kv.bench.contest.Contest;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.pods.ApiServerConnections;
import kv.bench.process.CpuSample;

/// Measures one load on a new cluster of one server.
record OverloadTrial(Settings settings, CostlyLoad load, Contest.Turn turn, ServerCluster cluster,
        DeadlineClient client) {

    private static final Duration SYNC_DELAY = Duration.ofMillis(50);
    private static final int FIRST_CLIENTS = 4;
    private static final int MAX_CLIENTS = 1_024;
    /// Twice the clients count as faster if they raise the rate by this factor.
    private static final double MIN_GAIN = 1.1;
    private static final int GOOD_SECONDS = 3;
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration PROBE_PAUSE = Duration.ofMillis(30);

    /// A measurement at a multiple of the highest rate.
    enum Row { ABOVE, BELOW, PAUSE }

    /// The options of [OverloadCommand].
    record Settings(Set<Row> rows, int members, Duration time, Duration warmup, Duration deadline,
            Duration pause, int retries, Duration patience) {
    }

    static void run(Settings settings, CostlyLoad load, Contest.Turn turn)
            throws IOException, InterruptedException {
        var certificates = BenchCertificates.create(turn.directory().resolve("tls"));
        try (ServerCluster cluster = ServerCluster.launch(
                turn.binary(), turn.directory(), settings.members(), member -> {
                    member.secure(certificates);
                    if (load == CostlyLoad.PUTS) {
                        member.delaySyncs(SYNC_DELAY);
                    }
                }).healthy();
                var connections =
                        new ApiServerConnections(cluster.endpoints(), certificates.clientTls())) {
            try (Clients clients = Clients.connect(
                    cluster.endpoints(), settings.members(), certificates.clientTls())) {
                load.prepare(clients, turn.progress());
            }
            new OverloadTrial(settings, load, turn, cluster,
                    new DeadlineClient(connections, load, settings.deadline())).measure();
        }
        Contest.wipe(turn.directory());
    }

    private void measure() throws IOException, InterruptedException {
        double highest = highestRate();
        turn.read(load.measure("RATE"), highest);
        if (settings.rows().contains(Row.BELOW)) {
            below(highest);
        }
        if (settings.rows().contains(Row.ABOVE)) {
            above(highest);
        }
        if (settings.rows().contains(Row.PAUSE)) {
            pause(highest);
        }
    }

    private double highestRate() {
        closedLoop(2 * FIRST_CLIENTS, settings.warmup());
        int clients = FIRST_CLIENTS;
        double rate = closedLoop(clients, SECOND);
        while (clients < MAX_CLIENTS) {
            double doubled = closedLoop(2 * clients, SECOND);
            double latencyMs = 2 * clients / doubled * 1e3;
            if (doubled < MIN_GAIN * rate || latencyMs > settings.deadline().toMillis() / 2.0) {
                break;
            }
            clients *= 2;
            rate = doubled;
        }
        turn.progress().accept("  saturated by " + clients + " clients");
        List<CpuSample> before = cpuSamples();
        long startNs = System.nanoTime();
        double highest = closedLoop(clients, settings.time().dividedBy(2));
        reportCpu(before, highest * (System.nanoTime() - startNs) / 1e9);
        return highest;
    }

    private List<CpuSample> cpuSamples() {
        return cluster.members().stream().map(member -> CpuSample.of(member.costs())).toList();
    }

    private void reportCpu(List<CpuSample> before, double answers) {
        List<CpuSample> after = cpuSamples();
        long allNs = 0;
        long workNs = 0;
        for (int member = 0; member < after.size(); member++) {
            allNs += after.get(member).allNsSince(before.get(member));
            workNs += after.get(member).workNsSince(before.get(member));
        }
        turn.progress().accept(String.format(Locale.ROOT,
                "  CPU of all members for an answer: %.1f ms, and %.1f ms for Java's compilers",
                workNs / 1e6 / answers, (allNs - workNs) / 1e6 / answers));
    }

    private double closedLoop(int clients, Duration time) {
        var attempts = new Attempts();
        double rate = client.closedLoop(attempts, clients, time);
        if (rate == 0) {
            throw new IllegalStateException("the closed loop got " + attempts.summary());
        }
        if (!attempts.nearlyAllSucceed()) {
            turn.progress().accept("  " + clients + " waiting clients: " + attempts.summary());
        }
        return rate;
    }

    private void below(double highest) throws InterruptedException {
        DeadlineClient.OpenLoop sent = sendAtRate(0.8 * highest, settings.time());
        report("four fifths", sent);
        turn.read(load.measure("REFUSED"), sent.attempts().count(Outcome.REFUSAL));
    }

    private void above(double highest) throws InterruptedException {
        // The load goes on for one more deadline, or the last requests would have no competition.
        DeadlineClient.OpenLoop sent =
                sendAtRate(3 * highest, settings.time().plus(settings.deadline()));
        long endNs = System.nanoTime() - settings.deadline().toNanos();
        double afterS = secondsUntilAnswers();
        long halfNs = settings.time().toNanos() / 2;
        long answers = sent.attempts().sentBetween(endNs - halfNs, endNs).count(Outcome.ANSWER);
        report("three times", sent);
        turn.read(load.measure("SHARE"), answers * 1e9 / halfNs / highest);
        turn.read(load.measure("AFTER"), afterS);
    }

    private DeadlineClient.OpenLoop sendAtRate(double rate, Duration time)
            throws InterruptedException {
        requireAnswers();
        try (var sending = client.new OpenLoop(rate, 0)) {
            cluster.pause(time);
            return sending;
        }
    }

    private void pause(double highest) throws IOException, InterruptedException {
        requireAnswers();
        var sending = client.new OpenLoop(0.6 * highest, settings.retries());
        double recoveryS;
        try (sending) {
            cluster.pause(SECOND);
            cluster.suspend();
            cluster.pause(settings.pause());
            for (ServerProcess member : cluster.members()) {
                member.signal("CONT");
            }
            recoveryS = secondsUntilSuccess(sending.attempts());
        }
        report("with a pause", sending);
        turn.read(load.measure("PAUSE"), recoveryS);
    }

    /// The whole seconds until the first of some seconds in which nearly all attempts succeed.
    private double secondsUntilSuccess(Attempts attempts) throws InterruptedException {
        long startNs = System.nanoTime();
        int firstGood = 0;
        for (int second = 0; second < firstGood + GOOD_SECONDS; second++) {
            long endNs = startNs + (second + 1) * SECOND.toNanos();
            cluster.pause(Duration.ofNanos(endNs - System.nanoTime()));
            if (!attempts.sentBetween(endNs - SECOND.toNanos(), endNs).nearlyAllSucceed()) {
                firstGood = second + 1;
            }
            if (firstGood >= settings.patience().toSeconds()) {
                return giveUp();
            }
        }
        return firstGood;
    }

    /// The time until all members answer a request within its deadline.
    private double secondsUntilAnswers() throws InterruptedException {
        long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < settings.patience().toNanos()) {
            var probes = new Attempts();
            for (int member = 0; member < settings.members(); member++) {
                client.send(probes);
            }
            if (probes.nearlyAllSucceed()) {
                return (System.nanoTime() - startNs) / 1e9;
            }
            cluster.pause(PROBE_PAUSE);
        }
        return giveUp();
    }

    private double giveUp() {
        turn.progress().accept("  no recovery within " + settings.patience().toSeconds() + " s");
        return settings.patience().toSeconds();
    }

    /// Keeps the backlog of one row out of the next.
    private void requireAnswers() throws InterruptedException {
        if (secondsUntilAnswers() >= settings.patience().toSeconds()) {
            throw new IllegalStateException("the cluster does not answer in time without load");
        }
    }

    private void report(String row, DeadlineClient.OpenLoop sent) {
        turn.progress().accept("    " + row + ": " + sent.summary());
    }
}
