package kv.client.advice;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.api.text.SizeText;
import kv.client.advice.Advice.Level;
import kv.client.cluster.MemberView;
import kv.client.cluster.Topic;
import kv.client.members.MemberFigures;
import kv.client.metrics.Buckets;
import kv.client.metrics.Scrape;

/// Rules about disks, backups and space. Stateless.
final class StorageRules {

    /// The limit that etcd recommends for the 99th percentile of log syncs.
    private static final double SLOW_SYNC_S = 0.01;
    /// The number of syncs without which the percentile says little.
    private static final double ENOUGH = 200;
    private static final double DAY_S = 86_400;
    private static final double MANY_REVISIONS = 1_000_000;
    /// From this many replaced values, or this part of the quota, a history needs compactions.
    private static final double MANY_OLD_VALUES = 10_000;
    private static final double NOTABLE_QUOTA_FRACTION = 0.25;
    private static final double NEARLY_FULL_MEMORY = 0.75;
    private static final double FULL_MEMORY = 0.95;
    private static final long MUCH_SPACE = 256L << 20;

    private StorageRules() {
    }

    static Stream<Advice> slowDisk(Evidence evidence) {
        return evidence.each((member, metrics) -> {
            Buckets syncs = metrics.histogram(MemberFigures.SYNC);
            OptionalDouble sync = syncs.quantile(0.99);
            return syncs.total() < ENOUGH || sync.getAsDouble() <= SLOW_SYNC_S ? Optional.empty()
                    : Optional.of(Advice.of(Level.WARNING, "One of a hundred disk writes of "
                            + member.shownName() + " takes more than "
                            + Text.millis(sync.getAsDouble()) + "; at most 10 ms is good.",
                            "Use a faster disk, or one that no other program writes to.",
                            Topic.SLOW_DISK));
        });
    }

    /// Damage, and a continuous backup that is behind or fails.
    static Stream<Advice> unsafeData(Evidence evidence) {
        return evidence.findings().safety().concerns().stream()
                .map(concern -> Advice.of(Level.WARNING, concern));
    }

    /// Counts calls of `Snapshot`, which `snapshot save` and backup tools make.
    static Stream<Advice> noBackup(Evidence evidence) {
        double shortest = Double.MAX_VALUE;
        double snapshots = 0;
        for (MemberView member : evidence.view().members()) {
            Scrape metrics = evidence.metrics().get(member.id());
            if (metrics == null || metrics.value("grpc_server_started_total").isEmpty()
                    || metrics.value("kvd_backup_writing").isPresent()) {
                return Stream.empty();
            }
            snapshots += metrics.value("grpc_server_started_total",
                    labels -> "Snapshot".equals(labels.get("grpc_method"))).orElse(0);
            shortest = Math.min(shortest, evidence.upSeconds(metrics).orElse(0));
        }
        return snapshots > 0 || shortest < DAY_S || shortest == Double.MAX_VALUE ? Stream.empty()
                : Stream.of(new Advice(Level.WARNING, "Nobody has saved a snapshot in the last "
                        + Text.duration(shortest) + ".",
                        "Save one every day, and keep it on another machine. kvd can also back up"
                                + " continuously, with --backup-url.",
                        List.of("snapshot save backup.db"), Topic.SNAPSHOTS));
    }

    /// A member reports its memory as full only when not even the smallest put fits.
    static Stream<Advice> dataMemory(Evidence evidence) {
        return evidence.each((member, metrics) -> {
            double used = metrics.value("kvd_data_needed_bytes").orElse(0)
                    / metrics.value("kvd_data_limit_bytes").orElse(Double.MAX_VALUE);
            if (used < NEARLY_FULL_MEMORY) {
                return Optional.empty();
            }
            Level level = used < FULL_MEMORY ? Level.WARNING : Level.PROBLEM;
            String usage = "The data of " + member.shownName() + " needs " + Math.round(100 * used)
                    + " % of the memory for it.";
            return Optional.of(member.learner()
                    ? Advice.of(level, usage + " This learner stops if the data does not fit.",
                            "Restart it with more memory (--memory-limit).", Topic.DATA_MEMORY)
                    : new Advice(level, usage + " Writes fail if they do not fit.",
                            "Add memory, or delete keys and remove the key history:",
                            List.of("compact now"), Topic.DATA_MEMORY));
        });
    }

    /// One compaction shows that somebody takes care, such as kube-apiserver.
    static Stream<Advice> neverCompacted(Evidence evidence) {
        return evidence.each((view, metrics) -> !growsWithoutCompaction(metrics) ? Optional.empty()
                : Optional.of(new Advice(Level.WARNING, "The key history grows and was never"
                        + " compacted. Writes fail when it has used up the quota.",
                        "Start the members with --auto-compaction-mode=space (only kvd) or"
                                + " --auto-compaction-retention. Or remove all history once:",
                        List.of("compact now"), Topic.COMPACTION))).limit(1);
    }

    private static boolean growsWithoutCompaction(Scrape metrics) {
        if (metrics.value("etcd_debugging_mvcc_compact_revision").orElse(1) > 0 || metrics.value(
                "kvd_auto_compaction_mode", labels -> !labels.containsValue("off")).isPresent()) {
            return false;
        }
        double keys = metrics.value("etcd_debugging_mvcc_keys_total").orElse(0);
        double oldValues = metrics.value("etcd_debugging_mvcc_current_revision").orElse(0) - keys;
        double quota = metrics.value("etcd_server_quota_backend_bytes").orElse(0);
        double used = metrics.value("etcd_mvcc_db_total_size_in_use_in_bytes").orElse(0);
        return oldValues >= MANY_OLD_VALUES
                || oldValues > keys + 1 && quota > 0 && used > NOTABLE_QUOTA_FRACTION * quota;
    }

    static Stream<Advice> longHistory(Evidence evidence) {
        return evidence.each((member, metrics) -> {
            double compacted = metrics.value("etcd_debugging_mvcc_compact_revision").orElse(0);
            OptionalDouble newest = metrics.value("etcd_debugging_mvcc_current_revision");
            double kept = newest.orElse(0) - Math.max(0, compacted);
            return member.id() != evidence.view().answeringId() || kept < MANY_REVISIONS
                    || neverCompacted(evidence).findAny().isPresent()
                    ? Optional.empty() : Optional.of(new Advice(Level.TIP,
                            "The key history has " + Math.round(kept / MANY_REVISIONS)
                                    + " million revisions.",
                            "Remove it once, or regularly with --auto-compaction-retention. kvd can"
                                    + " keep as much as fits, with --auto-compaction-mode=space.",
                            List.of("compact now"), Topic.COMPACTION));
        });
    }

    static Stream<Advice> unusedSpace(Evidence evidence) {
        return evidence.view().members().stream().flatMap(member ->
                member.status().filter(StorageRules::isMostlyUnused).stream().map(status ->
                        new Advice(Level.TIP, "The database of " + member.shownName() + " has "
                                + SizeText.brief(status.getDbSize() - status.getDbSizeInUse())
                                + " of unused space.", "Release it; etcd stops for this time.",
                                List.of("defrag --endpoints " + member.clientUrls().stream()
                                        .findFirst().orElse("URL")), Topic.DEFRAGMENTATION)));
    }

    private static boolean isMostlyUnused(StatusResponse status) {
        long unused = status.getDbSize() - status.getDbSizeInUse();
        return status.getDbSizeInUse() > 0 && unused > MUCH_SPACE
                && unused > status.getDbSizeInUse();
    }
}
