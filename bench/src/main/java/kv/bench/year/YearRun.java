package kv.bench.year;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/// One run: the warm-up, the months that are judged, and the check of the data.
final class YearRun {

    private static final int DAYS_PER_WEEK = 7;

    private final YearCluster cluster;
    private final YearCalendar calendar;
    private final LiveFolders data;
    private final PrintWriter out;
    private final EventCounts counts = new EventCounts();
    private final GrowthTable table = new GrowthTable();
    private final YearLoad load;
    private final long startNs = System.nanoTime();
    private int dayCount;

    YearRun(YearCluster cluster, YearCalendar calendar, LiveFolders data, PrintWriter out) {
        this.cluster = cluster;
        this.calendar = calendar;
        this.data = data;
        this.out = out;
        load = new YearLoad(cluster, data, counts);
    }

    /// @return the titles of the quantities that keep growing
    /// @throws IllegalStateException if a member fails or hangs, or if data is lost
    List<String> run() throws IOException, InterruptedException {
        warmUp();
        runJudgedMonths();
        counts.print(out);
        table.print(out, counts.realYears(EventCounts.Kind.SYNC));
        new DataVerifier(cluster, data.expectedValues(), out).verify();
        return table.growingRows();
    }

    private void warmUp() throws IOException, InterruptedException {
        printProgress("filling the log");
        load.prepare();
        for (int month = 1; month <= calendar.warmUpMonths(); month++) {
            printProgress("warm-up month " + month + " of " + calendar.warmUpMonths());
            runMonth();
        }
        counts.clear();
    }

    private void runJudgedMonths() throws IOException, InterruptedException {
        long firstTerm = cluster.admin().awaitCurrent().getRaftTerm();
        long earlierSnapshots = cluster.storedSnapshotCount();
        ResourceSampler sampler = new ResourceSampler(cluster, table);
        sampler.sample(0);
        for (int month = 1; month <= calendar.months(); month++) {
            printProgress("month " + month + " of " + calendar.months());
            runMonth();
            sampler.sample(month);
        }
        counts.add(EventCounts.Kind.ELECTION,
                cluster.admin().awaitCurrent().getRaftTerm() - firstTerm);
        counts.add(EventCounts.Kind.BACKUP_SNAPSHOT,
                cluster.storedSnapshotCount() - earlierSnapshots);
    }

    /// Every month ends at rest and with the same leader, so that the samples can be compared.
    private void runMonth() throws IOException, InterruptedException {
        load.abandonLease();
        runDayWithCrashedLeader();
        for (int day = 1; day < calendar.daysPerMonth(); day++) {
            if (day % DAYS_PER_WEEK == 0) {
                cluster.makeLeader(cluster.usualFollower());
            }
            runDay();
            cluster.makeLeader(cluster.usualLeader());
        }
        cluster.replaceVictim();
        counts.add(EventCounts.Kind.REPLACEMENT, 1);
        cluster.awaitBackup();
    }

    private void runDayWithCrashedLeader() throws IOException, InterruptedException {
        cluster.makeLeader(cluster.victim());
        cluster.victim().kill();
        runDay();
        cluster.makeLeader(cluster.usualLeader());
        cluster.servers().revive(cluster.victim());
        counts.add(EventCounts.Kind.CRASH, 1);
    }

    private void runDay() throws IOException, InterruptedException {
        Instant expiry = cluster.renewCertificates(++dayCount);
        load.runDay(calendar.syncsPerDay());
        cluster.awaitCertificatesValidAt(expiry);
        counts.add(EventCounts.Kind.CERTIFICATE, 1);
    }

    private void printProgress(String step) {
        out.printf(Locale.ROOT, "%5d s, %4.0f s of CPU time at m0: %s%n",
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs),
                cluster.usualLeader().costs().cpuSeconds(), step);
    }
}
