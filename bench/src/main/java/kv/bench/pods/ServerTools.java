package kv.bench.pods;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import kv.bench.contest.BackupDirectory;
import kv.bench.contest.BenchCertificates;
import kv.bench.contest.ServerProcess;

/// What an operator does differently with kvd and etcd: the limit of memory, the backup and the
/// restore. The programs for that must be in the server's folder. Used by one thread.
sealed interface ServerTools {

    /// The flags that limit a member's memory.
    List<String> memoryFlags();

    /// The memory that a process may use.
    double memoryLimitMegabytes();

    /// The flags that a member needs for its backup.
    List<String> backupFlags();

    /// Stores a snapshot in the backup, while the load runs.
    void storeSnapshot(PodTestbed testbed, BenchCertificates tls)
            throws IOException, InterruptedException;

    /// Waits for the rest of the backup, after the load has stopped.
    ///
    /// @param snapshotRevision the cluster's revision just before the snapshot
    /// @return the revision that a restore must reach
    long completeBackup(PodTestbed testbed, long snapshotRevision) throws InterruptedException;

    /// Creates a member's data from the backup.
    void restore(ServerProcess member) throws IOException, InterruptedException;

    /// kvd writes a continuous backup, so a restore has every write.
    record Kvd(Path kvd, BackupDirectory backup, int memoryGigabytes) implements ServerTools {

        private static final Duration TIMEOUT = Duration.ofHours(2);

        static Kvd find(Path kvd, BackupDirectory backup, int memoryGigabytes)
                throws IOException, InterruptedException {
            requireSibling(kvd, "kvsh");
            return new Kvd(kvd, backup, memoryGigabytes);
        }

        @Override
        public List<String> memoryFlags() {
            return List.of("--memory-limit", memoryGigabytes + "g");
        }

        @Override
        public double memoryLimitMegabytes() {
            return memoryGigabytes * 1024.0;
        }

        @Override
        public List<String> backupFlags() {
            return List.of("--backup-url", backup.url());
        }

        @Override
        public void storeSnapshot(PodTestbed testbed, BenchCertificates tls)
                throws IOException, InterruptedException {
            long orderedSecond = Instant.now().getEpochSecond();
            runClient(testbed, tls, kvd.resolveSibling("kvsh"), "snapshot", "order");
            long term = testbed.highestTerm();
            long startNs = System.nanoTime();
            while (!reaches(testbed, "kvd_backup_snapshot_timestamp_seconds", orderedSecond,
                    startNs)) {
                testbed.load().run(1);
                if (testbed.highestTerm() != term) { // a new leader does not know the order
                    storeSnapshot(testbed, tls);
                }
            }
        }

        @Override
        public long completeBackup(PodTestbed testbed, long snapshotRevision)
                throws InterruptedException {
            long revision = testbed.load().awaitRead(0).getRevision();
            long startNs = System.nanoTime();
            while (!reaches(testbed, "kvd_backup_revision", revision, startNs)) {
                testbed.cluster().pause(Duration.ofSeconds(1));
            }
            return revision;
        }

        /// Whether a member's metric has reached a value. Fails after [#TIMEOUT].
        private static boolean reaches(PodTestbed testbed, String metric, long value, long startNs)
                throws InterruptedException {
            if (System.nanoTime() - startNs > TIMEOUT.toNanos()) {
                throw new IllegalStateException(metric + " does not reach " + value + ": see "
                        + testbed.cluster().leader().log());
            }
            return testbed.cluster().highestMetric(metric) >= value;
        }

        @Override
        public void restore(ServerProcess member) throws IOException, InterruptedException {
            member.restore("env", "ETCD_MEMORY_LIMIT=" + memoryGigabytes + "g", kvd.toString(),
                    "backup", "restore", backup.url(), "--bump-revision=0");
        }
    }

    /// etcd has no limit of memory, and its backup is a snapshot file.
    record Etcd(Path etcd, Path snapshot) implements ServerTools {

        static Etcd find(Path etcd, Path snapshot) throws IOException, InterruptedException {
            requireSibling(etcd, "etcdctl");
            requireSibling(etcd, "etcdutl");
            return new Etcd(etcd, snapshot);
        }

        @Override
        public List<String> memoryFlags() {
            return List.of();
        }

        @Override
        public double memoryLimitMegabytes() {
            return Double.POSITIVE_INFINITY;
        }

        @Override
        public List<String> backupFlags() {
            return List.of();
        }

        @Override
        public void storeSnapshot(PodTestbed testbed, BenchCertificates tls)
                throws IOException, InterruptedException {
            runClient(testbed, tls, etcd.resolveSibling("etcdctl"),
                    "snapshot", "save", snapshot.toString());
        }

        @Override
        public long completeBackup(PodTestbed testbed, long snapshotRevision) {
            return snapshotRevision;
        }

        @Override
        public void restore(ServerProcess member) throws IOException, InterruptedException {
            member.restore(etcd.resolveSibling("etcdutl").toString(),
                    "snapshot", "restore", snapshot.toString());
        }
    }

    /// Fails now, and not after an hour of load, if a program is missing.
    private static void requireSibling(Path server, String name)
            throws IOException, InterruptedException {
        try {
            new ProcessBuilder(server.resolveSibling(name).toString(), "version")
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor();
        } catch (IOException e) {
            throw new IOException(name + " is missing: put it beside " + server, e);
        }
    }

    /// Runs a client with etcdctl's flags at the first member, while the load goes on.
    private static void runClient(PodTestbed testbed, BenchCertificates tls, Path program,
            String... arguments) throws IOException, InterruptedException {
        ServerProcess member = testbed.cluster().members().getFirst();
        List<String> command = new ArrayList<>(List.of(program.toString(),
                "--endpoints", member.endpoint(), "--dial-timeout=1m", "--command-timeout=2h",
                "--cacert", tls.file("ca.crt"),
                "--cert", tls.file("client.crt"), "--key", tls.file("client.key")));
        command.addAll(List.of(arguments));
        Path log = member.log().resolveSibling("client.log");
        Process client = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(log.toFile()).start();
        while (client.isAlive()) {
            testbed.load().run(1);
        }
        if (client.exitValue() != 0) {
            throw new IllegalStateException(program + " has failed: " + Files.readString(log));
        }
    }
}
