package kv.member.backup;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import kv.api.report.BackupReport;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.config.BackupConfig;
import kv.member.loop.Clock;

/// The backup's metrics and status, readable by any thread. Only the backup writer's loop updates
/// them.
public final class BackupMetrics {

    private static final double MS_PER_SECOND = 1000;

    private final Clock clock;
    private final long maxLagMs;
    private final long snapshotIntervalMs;
    /// The activities that were tried since the election, each with its error if it still fails.
    private final Map<String, Optional<String>> outcomes = new ConcurrentSkipListMap<>();
    private volatile boolean writing;
    private volatile boolean ageKnown;
    private volatile boolean differs;
    private volatile long restorableMs;
    private volatile long revision;
    private volatile Check check = new Check(0, 0);
    private volatile long failures;
    private volatile long gaps;

    /// The times of the newest intact snapshot and of the last complete read-back; 0 if there is
    /// none.
    private record Check(long snapshotMs, long passMs) {
    }

    BackupMetrics(Clock clock, BackupConfig config) {
        this.clock = clock;
        maxLagMs = config.maxLagMs();
        snapshotIntervalMs = config.snapshotIntervalMs();
    }

    void bind(MetricRegistry registry, CountedTarget target) {
        registry.gauge("kvd_backup_writing", "1 if this member writes the backup.", Map.of(),
                () -> writing ? 1 : 0);
        registry.gauge("kvd_backup_age_seconds",
                "The age of the newest restorable moment; +Inf until a new leader has reached the"
                        + " target, 0 if this member does not write.", Map.of(), this::ageSeconds);
        registry.gauge("kvd_backup_max_lag_seconds", "The value of --backup-max-lag.", Map.of(),
                () -> maxLagMs / MS_PER_SECOND);
        registry.gauge("kvd_backup_revision",
                "The newest restorable revision; 0 without a snapshot, or if this member does not"
                        + " write.", Map.of(), this::revision);
        bindChecks(registry);
        registry.counter("kvd_backup_failures_total", "Steps of the backup that have failed.",
                Map.of(), this::failures);
        registry.counter("kvd_backup_gaps_total",
                "Histories that could not be continued, and losses of stored pieces.", Map.of(),
                this::gaps);
        registry.counter("kvd_backup_written_bytes_total",
                "Compressed bytes of the stored pieces.", Map.of(), target::writtenBytes);
    }

    private void bindChecks(MetricRegistry registry) {
        registry.gauge("kvd_backup_snapshot_interval_seconds",
                "The value of --backup-snapshot-interval.", Map.of(),
                () -> snapshotIntervalMs / MS_PER_SECOND);
        registry.gauge("kvd_backup_snapshot_timestamp_seconds",
                "The time of the newest snapshot that was read back; 0 without one, or if this"
                        + " member does not write.", Map.of(),
                () -> check().snapshotMs() / MS_PER_SECOND);
        registry.gauge("kvd_backup_checked_timestamp_seconds",
                "When the newest snapshot and the log after it were last read back; 0 if never, or"
                        + " if this member does not write.", Map.of(),
                () -> check().passMs() / MS_PER_SECOND);
    }

    private Check check() {
        return writing ? check : new Check(0, 0);
    }

    /// The response to the call `/kvd/backup`. It includes the error of a backup step that still
    /// fails.
    public BackupReport report() {
        return new BackupReport(writing, ageMs(), ageUnknown(), writing && differs, maxLagMs,
                revision(), check().snapshotMs(), check().passMs(),
                writing ? error().orElse("") : "");
    }

    /// The age of the newest restorable moment; 0 if this member does not write. While the age is
    /// unknown, it is the time since the election.
    public long ageMs() {
        return writing ? Math.max(0, clock.unixMs() - restorableMs) : 0;
    }

    /// The age of the newest restorable moment, for the metric: infinite while it is unknown, so
    /// that every alert fires.
    public double ageSeconds() {
        return ageUnknown() ? Double.POSITIVE_INFINITY : ageMs() / MS_PER_SECOND;
    }

    private boolean ageUnknown() {
        return writing && !ageKnown;
    }

    /// The newest restorable revision; 0 without a snapshot, or if this member does not write.
    public long revision() {
        return writing ? revision : 0;
    }

    /// Whether a backup step still fails. Empty unless this member writes the backup and, since its
    /// election, has either had a failure, or both stored its log and maintained its snapshots.
    public Optional<Boolean> failing() {
        return Optional.of(error().isPresent()).filter(fails -> writing && (fails
                || outcomes.keySet().containsAll(Set.of(LogShipping.ACTIVITY, Upkeep.ACTIVITY))));
    }

    private Optional<String> error() {
        return outcomes.values().stream().flatMap(Optional::stream).findFirst();
    }

    /// The number of backup steps that have failed.
    public long failures() {
        return failures;
    }

    /// How often this member could not continue a history, or has found its pieces lost.
    public long gaps() {
        return gaps;
    }

    /// Sets whether this member leads. A new leader resets the values, because only the target
    /// knows how far earlier leaders have written.
    void leads(boolean leads) {
        if (leads && !writing) {
            restorableMs = clock.unixMs();
            revision = 0;
            ageKnown = false;
            differs = false;
            checked(0, 0);
            outcomes.clear();
        }
        writing = leads;
    }

    void restorable(long timeMs, long newest) {
        restorableMs = timeMs;
        revision = newest;
        ageKnown = true;
    }

    /// Records that no usable snapshot exists. The age keeps counting from the last restorable
    /// moment.
    ///
    /// @param sinceMs the time of that moment according to the target; ignored if this leader
    ///     already knows the age
    void noSnapshot(long sinceMs) {
        restorable(ageKnown ? restorableMs : sinceMs, 0);
    }

    void checked(long snapshotMs, long passMs) {
        check = new Check(snapshotMs, passMs);
    }

    void differs(boolean fromOthers) {
        differs = fromOthers;
    }

    void failed(String activity, String error) {
        failures = failures + 1;
        outcomes.put(activity, Optional.of(String.valueOf(error)));
    }

    void works(String activity) {
        outcomes.put(activity, Optional.empty());
    }

    void gap() {
        gaps = gaps + 1;
    }
}
