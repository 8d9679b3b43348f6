package kv.bench.backup;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.service.KvService;
import kv.bench.contest.Contest;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;
import kv.bench.process.ProcessCosts;

/// Runs single members with a backup in a directory. Used by one thread.
///
/// @param directory is created and deleted for each run
record BackupTrial(String kvd, Path directory, PrintWriter out) {

    private static final KeySpace KEYS = new KeySpace(100_000, 64, 256);
    private static final int CLIENTS = 100;
    private static final int CONNECTIONS = 10;
    private static final int PUTS_PER_COMPACTION = 100_000;
    private static final long POLL_MS = 20;
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(5);

    /// Compares the CPU time of a put with and without a backup.
    void puts(int rounds, int requests) throws IOException, InterruptedException {
        double with = 0;
        double without = 0;
        for (int round = 0; round < rounds; round++) {
            without += putMicros(false, requests);
            with += putMicros(true, requests) + putMicros(true, requests);
            without += putMicros(false, requests);
        }
        print("the backup adds %.1f %% to the CPU time of a put (target: at most 5 %%)",
                (with / without - 1) * 100);
    }

    private double putMicros(boolean backup, int requests)
            throws IOException, InterruptedException {
        double micros;
        try (ServerProcess server = start(backup);
                Clients clients = Clients.connect(server.endpoint(), CONNECTIONS)) {
            double cpuSeconds = 0;
            for (int load = 1; load <= 2; load++) {
                cpuSeconds = server.costs().cpuSeconds();
                LoadRun.scatter(clients, Operation.PUT, KEYS, CLIENTS, requests);
                if (backup) {
                    awaitBackup(server, 1L + (long) load * requests);
                }
            }
            micros = (server.costs().cpuSeconds() - cpuSeconds) * 1e6 / requests;
        }
        Contest.wipe(directory);
        print("put %-7s a backup: %6.2f us of CPU", backup ? "with" : "without", micros);
        return micros;
    }

    /// Writes a backup with this number of puts after its snapshot, and restores it.
    void restore(int entries) throws IOException, InterruptedException {
        double memberMegabytes;
        try (ServerProcess server = start(true);
                Clients clients = Clients.connect(server.endpoint(), CONNECTIONS)) {
            for (int done = 0; done < entries;) {
                int count = Math.min(PUTS_PER_COMPACTION, entries - done);
                LoadRun.scatter(clients, Operation.PUT, KEYS, CLIENTS, count);
                done += count;
                clients.caller(0).start(KvService.class, KvService::compact,
                        CompactionRequest.newBuilder().setRevision(done).build()).await();
                if (done % (10 * PUTS_PER_COMPACTION) == 0) {
                    print("  %,d of %,d puts", done, entries);
                }
            }
            awaitBackup(server, entries + 1L);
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

    /// @return the peak of its resident memory in MB
    private double runRestore() throws IOException, InterruptedException {
        Path log = directory.resolve("restore.log");
        Process restore = new ProcessBuilder(kvd, "backup", "restore", url(),
                "--data-dir", directory.resolve("restored").toString())
                .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        double megabytes = 0;
        try {
            while (!restore.waitFor(POLL_MS, TimeUnit.MILLISECONDS)) {
                megabytes = new ProcessCosts(restore.pid()).peakMegabytes();
            }
        } catch (UncheckedIOException | NoSuchElementException ended) {
            restore.waitFor();
        }
        if (restore.exitValue() != 0) {
            throw new IllegalStateException("the restore has failed: " + log);
        }
        // A later snapshot would leave fewer entries to apply; this line names the one used.
        print("  %s", Files.readAllLines(log).getFirst());
        return megabytes;
    }

    private ServerProcess start(boolean backup) throws IOException, InterruptedException {
        Files.createDirectories(directory.resolve("backup"));
        ServerProcess server = new ServerProcess(kvd, directory);
        if (backup) {
            server.addFlags("--backup-url", url());
        }
        try {
            server.start();
            if (backup) {
                awaitBackup(server, 1);
            }
            return server;
        } catch (IllegalStateException failed) {
            server.close();
            throw failed;
        }
    }

    private String url() {
        return "file://" + directory.resolve("backup");
    }

    private static void awaitBackup(ServerProcess server, long revision)
            throws InterruptedException {
        long startNs = System.nanoTime();
        while (server.metric("kvd_backup_revision").orElse(0) < revision) {
            if (System.nanoTime() - startNs > PATIENCE_NS) {
                throw new IllegalStateException("the backup does not reach revision " + revision);
            }
            server.pause(25 * POLL_MS); // rarely, because each question costs the server CPU time
        }
    }

    private void print(String format, Object... values) {
        out.println(String.format(Locale.ROOT, format, values));
        out.flush();
    }
}
