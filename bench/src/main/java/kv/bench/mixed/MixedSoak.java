package kv.bench.mixed;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.MoveLeaderRequest;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.service.ClientCall;
import kv.api.service.MaintenanceService;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.pods.QuarterPeaks;
import kv.client.call.Caller;

/// One long run of mixed writes against three members, with kills and restarts. Used by one thread.
///
/// The run has twelve periods. In the middle of each, one of the first two members is killed; in
/// every second period it is made the leader first. The third member is never killed, so that its
/// leaks can show.
final class MixedSoak {

    /// Minimum length of a run in which resource growth is judged. The baseline is the run's second
    /// quarter, and the log takes 15 minutes to reach its full size, because each member keeps
    /// 512 MB for the backup.
    static final int MIN_MINUTES_TO_JUDGE_GROWTH = 40;

    private static final int PERIOD_COUNT = 12;
    private static final long SAMPLE_MS = 2_000;
    private static final Duration DOWN_TIME = Duration.ofSeconds(30);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

    private final String kvd;
    private final Path directory;
    private final Duration runDuration;
    private final PrintWriter out;
    private final GrowthTable growth = new GrowthTable();
    private ServerCluster cluster;
    private Clients clients;
    private CompletableFuture<Void> writerTask;
    private long startNs;

    MixedSoak(String kvd, Path directory, Duration runDuration, PrintWriter out) {
        this.kvd = kvd;
        this.directory = directory;
        this.runDuration = runDuration;
        this.out = out;
    }

    /// @return a message for each failed check; empty if the soak has passed
    List<String> run(int quotaMegabytes, long seed) throws IOException, InterruptedException {
        Files.createDirectories(backupDirectory());
        try (ServerCluster started = ServerCluster.launch(kvd, directory, ServerCluster.MEMBERS,
                        member -> configure(member, quotaMegabytes)).healthy();
                Clients connected = Clients.connect(started.endpoints(), ServerCluster.MEMBERS)) {
            cluster = started;
            clients = connected;
            MixedWrites writes = new MixedWrites(seed);
            SerialWriter writer = new SerialWriter(writes, this::caller);
            List<String> failures = new ArrayList<>();
            try {
                runLoad(writer);
                SoakVerifier checks =
                        new SoakVerifier(cluster.members(), writes.expectedHashes(), out);
                checks.compareRestored(kvd, backupUrl(), checks.compareMembers(),
                        directory.resolve("restored"));
            } catch (IllegalStateException | CompletionException | KvException failure) {
                failures.add(failure.getMessage());
            }
            failures.addAll(collectFailures(writer));
            return failures;
        }
    }

    private void configure(ServerProcess member, int quotaMegabytes) {
        long intervalS = Math.max(20, runDuration.toSeconds() / 30);
        member.addFlags("--quota-backend-bytes", Long.toString((long) quotaMegabytes << 20),
                "--auto-compaction-mode", "space", "--memory-limit", "512m",
                // Few catch-up entries, so that a killed member often needs a snapshot.
                "--snapshot-catchup-entries", "100",
                "--backup-url", backupUrl(), "--backup-snapshot-interval", intervalS + "s",
                "--backup-retention", 2 * intervalS + "s");
    }

    private void runLoad(SerialWriter writer) throws IOException, InterruptedException {
        startNs = System.nanoTime();
        writerTask = CompletableFuture.runAsync(writer, Thread.ofPlatform().daemon()::start);
        Duration period = runDuration.dividedBy(PERIOD_COUNT);
        try {
            for (int number = 0; number < PERIOD_COUNT; number++) {
                Duration middle = period.multipliedBy(number).plus(period.dividedBy(2));
                sampleUntil(middle, null);
                // A short run kills only in every fourth period, or it would consist of restarts.
                if (period.compareTo(DOWN_TIME) > 0 || number % QuarterPeaks.COUNT == 1) {
                    killAndRestart(number);
                }
                sampleUntil(period.multipliedBy(number + 1), null);
                printProgress(writer);
            }
        } finally {
            writer.stop();
            growth.print(out);
            out.println(writer);
            out.flush();
        }
        writerTask.join();
    }

    private void killAndRestart(int period) throws IOException, InterruptedException {
        int number = period / 2 % 2;
        if (period % 2 == 1) {
            makeLeader(number);
        }
        ServerProcess victim = cluster.members().get(number);
        victim.kill();
        long downNs = Math.min(DOWN_TIME.toNanos(), runDuration.toNanos() / PERIOD_COUNT);
        sampleUntil(elapsed().plusNanos(downNs), victim);
        cluster.revive(victim);
    }

    private void makeLeader(int number) throws InterruptedException {
        try {
            long id = caller(number).ask(MaintenanceService.class, MaintenanceService::status,
                    StatusRequest.getDefaultInstance()).getHeader().getMemberId();
            caller(cluster.members().indexOf(cluster.leader())).ask(MaintenanceService.class,
                    MaintenanceService::moveLeader,
                    MoveLeaderRequest.newBuilder().setTargetID(id).build());
        } catch (KvException failure) {
            out.println("  m" + number + " has not become the leader: " + failure.getMessage());
        }
    }

    /// Samples the members' resource use until the run has lasted `end`. Fails if a member exits or
    /// the writer fails.
    ///
    /// @param down the killed member, which is not sampled; null if all members run
    private void sampleUntil(Duration end, ServerProcess down) throws InterruptedException {
        while (elapsed().compareTo(end) < 0) {
            int quarter = (int) Math.min(QuarterPeaks.COUNT - 1,
                    elapsed().multipliedBy(QuarterPeaks.COUNT).dividedBy(runDuration));
            for (int i = 0; i < ServerCluster.MEMBERS; i++) {
                ServerProcess member = cluster.members().get(i);
                if (member != down) {
                    member.pause(SAMPLE_MS / ServerCluster.MEMBERS);
                    growth.sampleMember(
                            quarter, "m" + i, directory.resolve("m" + i + "/data"), member.costs());
                }
            }
            growth.sampleBackup(quarter, backupDirectory());
            writerTask.getNow(null);
        }
    }

    private void printProgress(SerialWriter writer) throws InterruptedException {
        ServerProcess steady = cluster.members().getLast();
        double percent = steady.metric("etcd_server_quota_backend_bytes").orElse(Double.NaN) / 100;
        out.printf(Locale.ROOT, "%5d s: %s; m2: %.0f %% of the quota in use, files %.0f %%,"
                        + " compacted at %.0f, %.0f s of CPU%n", elapsed().toSeconds(), writer,
                steady.metric("etcd_mvcc_db_total_size_in_use_in_bytes").orElse(0) / percent,
                steady.metric("etcd_mvcc_db_total_size_in_bytes").orElse(0) / percent,
                steady.metric("etcd_debugging_mvcc_compact_revision").orElse(0),
                steady.costs().cpuSeconds());
        out.flush();
    }

    private List<String> collectFailures(SerialWriter writer) {
        List<String> failures = new ArrayList<>();
        if (writer.lostWriteCount() > 0) {
            failures.add("acknowledged writes were lost");
        }
        if (writer.noSpaceCount() > 0) {
            failures.add("writes were refused for space");
        }
        if (runDuration.toMinutes() >= MIN_MINUTES_TO_JUDGE_GROWTH) {
            growth.growingQuantities().forEach(name -> failures.add("this keeps growing: " + name));
        } else {
            out.println("growth is not judged in a run of under " + MIN_MINUTES_TO_JUDGE_GROWTH
                    + " minutes");
        }
        return failures;
    }

    private Caller caller(int number) {
        return new Caller(clients.caller(number).services(), () -> ClientCall.within(CALL_TIMEOUT));
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNs);
    }

    private Path backupDirectory() {
        return directory.resolve("backup");
    }

    private String backupUrl() {
        return "file://" + backupDirectory();
    }
}
