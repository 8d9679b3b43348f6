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
    private final BackupConfig config;
    /// The activities that were tried since the election, each with its error if it still fails.
    private final Map<String, Optional<String>> errorsByActivity = new ConcurrentSkipListMap<>();
    private volatile Optional<String> cleanUpError = Optional.empty();
    private volatile boolean writing;
    private volatile boolean ageKnown;
    private volatile boolean dataDiffers;
    private volatile long restorableTimeMs;
    private volatile long revision;
    private volatile ReadBackTimes lastReadBack = new ReadBackTimes(0, 0);
    private volatile long failureCount;
    private volatile long gapCount;

    /// The times of the newest intact snapshot and of the last complete read-back; 0 if there is
    /// none.
    private record ReadBackTimes(long snapshotTimeMs, long passTimeMs) {
    }

    BackupMetrics(Clock clock, BackupConfig config) {
        this.clock = clock;
        this.config = config;
    }

    void bind(MetricRegistry registry, ByteCountingTarget target) {
        registry.gauge("kvd_backup_writing", "1 if this member writes the backup.", Map.of(),
                () -> writing ? 1 : 0);
        registry.gauge("kvd_backup_age_seconds",
                "The age of the newest restorable moment; +Inf until a new leader has reached the"
                        + " target, 0 if this member does not write.", Map.of(), this::ageSeconds);
        registry.gauge("kvd_backup_max_lag_seconds", "The value of --backup-max-lag.", Map.of(),
                () -> config.maxLagMs() / MS_PER_SECOND);
        registry.gauge("kvd_backup_revision",
                "The newest restorable revision; 0 without a snapshot, or if this member does not"
                        + " write.", Map.of(), this::revision);
        bindReadBackMetrics(registry);
        registry.counter("kvd_backup_failures_total", "Steps of the backup that have failed.",
                Map.of(), this::failureCount);
        registry.gauge("kvd_backup_cleanup_failing",
                "1 if this member writes the backup, and cannot delete its expired pieces.",
                Map.of(), () -> writing && cleanUpError.isPresent() ? 1 : 0);
        registry.counter("kvd_backup_gaps_total",
                "Histories that could not be continued, and losses of stored pieces.", Map.of(),
                this::gapCount);
        registry.counter("kvd_backup_written_bytes_total",
                "Compressed bytes of the stored pieces.", Map.of(), target::writtenBytes);
    }

    private void bindReadBackMetrics(MetricRegistry registry) {
        registry.gauge("kvd_backup_snapshot_interval_seconds",
                "The value of --backup-snapshot-interval.", Map.of(),
                () -> config.snapshotIntervalMs() / MS_PER_SECOND);
        registry.gauge("kvd_backup_snapshot_timestamp_seconds",
                "The time of the newest snapshot that was read back; 0 without one, or if this"
                        + " member does not write.", Map.of(),
                () -> lastReadBack().snapshotTimeMs() / MS_PER_SECOND);
        registry.gauge("kvd_backup_checked_timestamp_seconds",
                "When the newest snapshot and the log after it were last read back; 0 if never, or"
                        + " if this member does not write.", Map.of(),
                () -> lastReadBack().passTimeMs() / MS_PER_SECOND);
    }

    private ReadBackTimes lastReadBack() {
        return writing ? lastReadBack : new ReadBackTimes(0, 0);
    }

    /// The state of the backup, including the error of a step that still fails.
    public BackupReport report() {
        return new BackupReport(writing, ageMs(), isAgeUnknown(), writing && dataDiffers,
                config.maxLagMs(), revision(), lastReadBack().snapshotTimeMs(),
                lastReadBack().passTimeMs(), writing ? error().orElse("") : "",
                writing ? cleanUpError.orElse("") : "", null);
    }

    /// The age of the newest restorable moment; 0 if this member does not write. While the age is
    /// unknown, it is the time since the election.
    public long ageMs() {
        return writing ? Math.max(0, clock.unixMs() - restorableTimeMs) : 0;
    }

    /// The age of the newest restorable moment, for the metric: infinite while it is unknown, so
    /// that every alert fires.
    public double ageSeconds() {
        return isAgeUnknown() ? Double.POSITIVE_INFINITY : ageMs() / MS_PER_SECOND;
    }

    private boolean isAgeUnknown() {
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
                || errorsByActivity.keySet()
                        .containsAll(Set.of(LogShipping.ACTIVITY, HistoryMaintenance.ACTIVITY))));
    }

    private Optional<String> error() {
        return errorsByActivity.values().stream().flatMap(Optional::stream).findFirst();
    }

    /// The number of backup steps that have failed.
    public long failureCount() {
        return failureCount;
    }

    /// How often this member could not continue a history, or has found its pieces lost.
    public long gapCount() {
        return gapCount;
    }

    /// Sets whether this member writes. A new writer resets the values, because only the target
    /// knows how far earlier writers have come.
    void setWriting(boolean writes) {
        if (writes && !writing) {
            restorableTimeMs = clock.unixMs();
            revision = 0;
            ageKnown = false;
            dataDiffers = false;
            setReadBackTimes(0, 0);
            errorsByActivity.clear();
            cleanUpError = Optional.empty();
        }
        writing = writes;
    }

    void setRestorable(long timeMs, long newest) {
        restorableTimeMs = timeMs;
        revision = newest;
        ageKnown = true;
    }

    /// Records that no usable snapshot exists. The age keeps counting from the last restorable
    /// moment.
    ///
    /// @param sinceMs the time of that moment according to the target; ignored if this leader
    ///     already knows the age
    void markUnrestorable(long sinceMs) {
        setRestorable(ageKnown ? restorableTimeMs : sinceMs, 0);
    }

    void setReadBackTimes(long snapshotMs, long passMs) {
        lastReadBack = new ReadBackTimes(snapshotMs, passMs);
    }

    void setDataDiffers(boolean fromOthers) {
        dataDiffers = fromOthers;
    }

    void setCleanUpError(Optional<String> error) {
        cleanUpError = error;
    }

    void onFailure(String activity, String error) {
        failureCount = failureCount + 1;
        errorsByActivity.put(activity, Optional.of(String.valueOf(error)));
    }

    void onSuccess(String activity) {
        errorsByActivity.put(activity, Optional.empty());
    }

    void countGap() {
        gapCount = gapCount + 1;
    }
}
