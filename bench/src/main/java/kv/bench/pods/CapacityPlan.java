package kv.bench.pods;

import java.util.Locale;

/// The size and the load of a [CapacityTrial].
///
/// @param gigabytes the size of all pods
/// @param seconds the length of the warm-up, and of the measurement of writes
record CapacityPlan(double gigabytes, int leaseCount, int writesPerSecond, int seconds,
        int compactionPeriodSeconds) {

    static final int POD_BYTES = 20_000;

    private static final double GB = 1e9;
    /// kvd compresses the pods to under a quarter. There are five copies: three members, and the
    /// log and the snapshot in the backup. The rest is for garbage and a lagging member's entries.
    private static final double KVD_DISK_FACTOR = 2;
    /// Three members and a snapshot, without compression and with partly filled pages.
    private static final double ETCD_DISK_FACTOR = 5;
    private static final double LOG_GIGABYTES = 6;

    CapacityPlan {
        if (Math.min(gigabytes * GB / POD_BYTES, leaseCount) < UpdateSender.MAX_IN_FLIGHT) {
            throw new IllegalArgumentException("at least " + UpdateSender.MAX_IN_FLIGHT
                    + " objects of each kind are needed: raise --gigabytes or --leases");
        }
        if (writesPerSecond < 1 || seconds < 1) {
            throw new IllegalArgumentException("--rate and --seconds must be at least 1");
        }
    }

    int podCount() {
        return Math.toIntExact(Math.round(gigabytes * GB / POD_BYTES));
    }

    /// Fails if a trial would not fit into the free disk space.
    void requireDisk(long freeBytes, boolean withEtcd) {
        double needed = LOG_GIGABYTES + gigabytes * (withEtcd ? ETCD_DISK_FACTOR : KVD_DISK_FACTOR);
        if (freeBytes < needed * GB) {
            throw new IllegalArgumentException(String.format(Locale.ROOT,
                    "this run needs about %.0f GB of disk space, but %.0f GB are free: choose"
                            + " another --directory or fewer --gigabytes%s", needed, freeBytes / GB,
                    withEtcd ? ", or leave out etcd with --alone" : ""));
        }
    }
}
