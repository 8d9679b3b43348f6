package kv.bench.backup;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.service.KvService;
import kv.bench.contest.BenchCertificates;
import kv.bench.contest.Contest;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;
import kv.bench.process.ProcessCosts;

/// Measures the CPU cost of a continuous backup to a local directory, and the time and memory of
/// its restore. Used by one thread.
///
/// @param directory the working directory, which is created and deleted for each run
record BackupTrial(String kvd, Path directory, PrintWriter out) {

    static final KeySpace KEYS = new KeySpace(100_000, 64, 256);
    static final int CLIENT_COUNT = 100;
    static final int CONNECTION_COUNT = 10;

    private static final int PUTS_PER_BATCH = 20_000;
    private static final int PUTS_PER_COMPACTION = 100_000;
    private static final long RSS_POLL_MS = 20;
    private static final long METRIC_POLL_MS = 2_000;
    private static final long BACKUP_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(5);

    /// Compares the CPU time of a put with and without a backup. Each round sends `requests` puts
    /// as a warm-up, and then measures the same number.
    ///
    /// @param single whether there is one member without TLS instead of three with TLS
    void measurePutOverhead(int rounds, int requests, boolean single)
            throws IOException, InterruptedException {
        DoubleSummaryStatistics added = new DoubleSummaryStatistics();
        for (int round = 0; round < rounds; round++) {
            added.accept(overheadPercent(requests, single));
            Contest.wipe(directory);
        }
        print("the backup adds %.1f %% (%.1f to %.1f) to the CPU time of a put (target: 5 %%)",
                added.getAverage(), added.getMin(), added.getMax());
    }

    private double overheadPercent(int requests, boolean single)
            throws IOException, InterruptedException {
        Files.createDirectories(directory.resolve("backup"));
        Optional<BenchCertificates> tls = single ? Optional.empty()
                : Optional.of(BenchCertificates.create(directory.resolve("tls")));
        try (PutCpuMeter without = PutCpuMeter.start(kvd, directory.resolve("without"), tls);
                PutCpuMeter with = PutCpuMeter.start(
                        kvd, directory.resolve("with"), tls, "--backup-url", backupUrl())) {
            double percent = 0;
            long revision = 1;
            for (String phase : List.of("warm-up", "measured")) {
                for (int done = 0; done < requests; done += PUTS_PER_BATCH) {
                    without.put(PUTS_PER_BATCH);
                    with.put(PUTS_PER_BATCH);
                    revision += PUTS_PER_BATCH;
                }
                awaitBackup(with.members(), revision);
                double plain = without.takeCpuMicrosPerPut();
                double backedUp = with.takeCpuMicrosPerPut();
                print("%-8s put without a backup %.2f us of CPU, with one %.2f us",
                        phase, plain, backedUp);
                percent = (backedUp / plain - 1) * 100;
            }
            return percent;
        }
    }

    /// Writes a backup that has `entries` puts after its snapshot, and measures its restore.
    void measureRestore(int entries) throws IOException, InterruptedException {
        double memberMegabytes;
        try (ServerProcess server = startMember();
                Clients clients = Clients.connect(server.endpoint(), CONNECTION_COUNT)) {
            for (int done = 0; done < entries;) {
                int count = Math.min(PUTS_PER_COMPACTION, entries - done);
                LoadRun.scatter(clients, Operation.PUT, KEYS, CLIENT_COUNT, count);
                done += count;
                clients.caller(0).start(KvService.class, KvService::compact,
                        CompactionRequest.newBuilder().setRevision(done).build()).await();
                if (done % (10 * PUTS_PER_COMPACTION) == 0) {
                    print("  %,d of %,d puts", done, entries);
                }
            }
            awaitBackup(List.of(server), entries + 1L);
            memberMegabytes = server.costs().peakMegabytes();
            server.stop();
        }
        long startNs = System.nanoTime();
        double megabytes = runRestore();
        double seconds = (System.nanoTime() - startNs) / 1e9;
        print("restore of %,d entries: %.1f s, %.2f us for each; peak RSS %.0f MB, member %.0f MB",
                entries, seconds, seconds * 1e6 / entries, megabytes, memberMegabytes);
        Contest.wipe(directory);
    }

    /// @return the peak resident memory of the restore process, in MB
    private double runRestore() throws IOException, InterruptedException {
        Path log = directory.resolve("restore.log");
        Process restore = new ProcessBuilder(kvd, "backup", "restore", backupUrl(),
                "--data-dir", directory.resolve("restored").toString())
                .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        double megabytes = 0;
        try {
            while (!restore.waitFor(RSS_POLL_MS, TimeUnit.MILLISECONDS)) {
                megabytes = new ProcessCosts(restore.pid()).peakMegabytes();
            }
        } catch (UncheckedIOException | NoSuchElementException ended) {
            restore.waitFor();
        }
        if (restore.exitValue() != 0) {
            throw new IllegalStateException("the restore has failed: " + log);
        }
        // The first log line names the restored snapshot. A later snapshot than the initial one
        // would leave fewer entries to apply.
        print("  %s", Files.readAllLines(log).getFirst());
        return megabytes;
    }

    private ServerProcess startMember() throws IOException, InterruptedException {
        Files.createDirectories(directory.resolve("backup"));
        ServerProcess server = new ServerProcess(kvd, directory);
        server.addFlags("--backup-url", backupUrl());
        try {
            server.start();
            awaitBackup(List.of(server), 1);
            return server;
        } catch (IllegalStateException failed) {
            server.close();
            throw failed;
        }
    }

    private String backupUrl() {
        return "file://" + directory.resolve("backup");
    }

    private static void awaitBackup(List<ServerProcess> members, long revision)
            throws InterruptedException {
        long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < BACKUP_TIMEOUT_NS) {
            // Poll rarely, because each request for metrics costs the member CPU time.
            members.getFirst().pause(METRIC_POLL_MS);
            for (ServerProcess member : members) {
                if (member.metric("kvd_backup_revision").orElse(0) >= revision) {
                    return;
                }
            }
        }
        throw new IllegalStateException("the backup does not reach revision " + revision);
    }

    private void print(String format, Object... values) {
        out.println(String.format(Locale.ROOT, format, values));
        out.flush();
    }
}
