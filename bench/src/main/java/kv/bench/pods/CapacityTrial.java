package kv.bench.pods;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.bench.contest.BenchCertificates;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.process.FileListing;

/// Takes one server's cluster through what operators do with a large store, and checks after each
/// step that nothing is lost. An instance is used for one run, by one thread.
final class CapacityTrial {

    /// The backup's folder in the directory of the turn.
    static final String BACKUP = "backup";

    private static final String RESTORED = "restored";
    private static final List<String> MEMBER_NAMES = List.of("m0", "m1", "m2", RESTORED);
    private static final double MB = 1 << 20;

    private final Contest.Turn turn;
    private final CapacityPlan plan;
    private final ServerTools tools;
    private final ObjectInventory pods;
    private final ObjectInventory leases;
    private final BenchCertificates certificates;

    CapacityTrial(Contest.Turn turn, CapacityPlan plan, ServerTools tools)
            throws IOException, InterruptedException {
        this.turn = turn;
        this.plan = plan;
        this.tools = tools;
        pods = ObjectInventory.uniform(plan.podCount(), CapacityPlan.POD_BYTES, true);
        leases = ObjectInventory.leases(plan.leaseCount());
        certificates = BenchCertificates.create(turn.directory().resolve("tls"));
    }

    void run() throws IOException, InterruptedException {
        turn.read(Measure.CAPACITY_GIGABYTES, plan.gigabytes());
        try (var peaks = new PeakMonitor(turn.directory(), MEMBER_NAMES, turn.progress())) {
            PodTestbed testbed = startCluster();
            long backupRevision;
            try (testbed) {
                backupRevision = operate(testbed);
            }
            for (ServerProcess member : testbed.cluster().members()) {
                member.forget();
            }
            restore(backupRevision);
            readPeaks(peaks);
        }
        Contest.wipe(turn.directory());
    }

    private PodTestbed startCluster() throws IOException, InterruptedException {
        ServerCluster cluster = ServerCluster.launch(
                turn.binary(), turn.directory(), ServerCluster.MEMBERS, member -> {
                    configure(member);
                    tools.backupFlags().forEach(member::addFlags);
                }).healthy();
        return PodTestbed.connect(cluster, certificates, turn.progress(), this::newLoad);
    }

    private void configure(ServerProcess member) {
        member.secure(certificates);
        tools.memoryFlags().forEach(member::addFlags);
    }

    private PodLoad newLoad(ApiServerConnections connections) {
        return new PodLoad(connections, pods, leases, plan.compactionPeriodSeconds());
    }

    /// @return the revision that a restore must reach
    private long operate(PodTestbed testbed) throws IOException, InterruptedException {
        long firstTerm = testbed.highestTerm();
        testbed.fill();
        measureWrites(testbed);
        list(testbed);
        FollowerRecovery recovery = new FollowerRecovery(testbed, plan.writesPerSecond());
        turn.progress().accept("  killing a follower");
        read(Measure.CAPACITY_RESTART, Measure.CAPACITY_RESTART_PER_GB,
                recovery.measure(FollowerRecovery.Kind.RESTART).seconds());
        turn.progress().accept("  replacing a follower");
        read(Measure.CAPACITY_REPLACE, Measure.CAPACITY_REPLACE_PER_GB,
                recovery.measure(FollowerRecovery.Kind.REPLACE).seconds());
        long backupRevision = backUp(testbed);
        testbed.verify();
        turn.read(Measure.CAPACITY_ELECTIONS, testbed.highestTerm() - firstTerm);
        return backupRevision;
    }

    private void measureWrites(PodTestbed testbed) throws InterruptedException {
        testbed.warmUp(plan.writesPerSecond(), plan.seconds());
        CostMeter.CostPerWrite cost = testbed.measure(plan.writesPerSecond(), plan.seconds());
        turn.read(Measure.CAPACITY_RATE, cost.writes().throughput());
        turn.read(Measure.CAPACITY_CPU, cost.cpuMillis());
        turn.read(Measure.CAPACITY_P99, cost.p99Ms());
    }

    private void list(PodTestbed testbed) throws InterruptedException {
        CostMeter meter = beginStep(testbed, "listing all pods");
        PodLoad.Listing listing = testbed.load().listValues(pods);
        read(Measure.CAPACITY_LIST, Measure.CAPACITY_LIST_PER_GB, endStep(testbed, meter));
        listing.verify();
    }

    private long backUp(PodTestbed testbed) throws IOException, InterruptedException {
        CostMeter meter = beginStep(testbed, "storing a snapshot in the backup");
        long revision = testbed.load().awaitRead(0).getRevision();
        tools.storeSnapshot(testbed, certificates);
        read(Measure.CAPACITY_BACKUP, Measure.CAPACITY_BACKUP_PER_GB, endStep(testbed, meter));
        return tools.completeBackup(testbed, revision);
    }

    private CostMeter beginStep(PodTestbed testbed, String title) throws InterruptedException {
        turn.progress().accept("  " + title);
        testbed.startLoad(plan.writesPerSecond());
        return new CostMeter(List.of());
    }

    /// @return the seconds that the step has taken
    private double endStep(PodTestbed testbed, CostMeter meter) throws InterruptedException {
        double seconds = meter.elapsedSeconds();
        turn.progress().accept("  meanwhile: " + meter.costPerWrite(testbed.load().takeWindow()));
        testbed.load().stopAndVerify();
        return seconds;
    }

    private void restore(long backupRevision) throws IOException, InterruptedException {
        turn.progress().accept("  restoring the backup, after the loss of all members");
        Path directory = Files.createDirectory(turn.directory().resolve(RESTORED));
        try (ServerProcess member = new ServerProcess(turn.binary(), directory, RESTORED)) {
            configure(member);
            CostMeter meter = new CostMeter(List.of());
            tools.restore(member);
            member.start();
            read(Measure.CAPACITY_RESTORE, Measure.CAPACITY_RESTORE_PER_GB, meter.elapsedSeconds());
            verifyRestored(member, backupRevision);
        }
    }

    private void verifyRestored(ServerProcess member, long backupRevision)
            throws IOException, InterruptedException {
        try (var connections =
                new ApiServerConnections(List.of(member.endpoint()), certificates.clientTls())) {
            PodLoad load = newLoad(connections);
            long revision = load.awaitRead(0).getRevision();
            if (revision < backupRevision) {
                throw new IllegalStateException("the restored member has revision " + revision
                        + ", but the backup had reached " + backupRevision);
            }
            load.listValues(leases).verify();
            load.listValues(pods).verify();
            turn.progress().accept("  the restored member has all objects of revision " + revision);
        }
    }

    private void readPeaks(PeakMonitor peaks) {
        turn.read(Measure.CAPACITY_MEMORY, peaks.memoryMegabytes());
        read(Measure.CAPACITY_DISK, Measure.CAPACITY_DISK_PER_GB, peaks.diskMegabytes());
        turn.read(Measure.CAPACITY_BACKUP_DISK,
                FileListing.of(turn.directory().resolve(BACKUP)).bytes(_ -> true) / MB);
        if (peaks.memoryMegabytes() > tools.memoryLimitMegabytes()) {
            throw new IllegalStateException("a process has used more memory than --memory");
        }
    }

    private void read(Measure total, Measure perGigabyte, double value) {
        turn.read(total, value);
        turn.read(perGigabyte, value / plan.gigabytes());
    }
}
