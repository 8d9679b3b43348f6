package kv.member.upkeep;

import java.time.Duration;
import java.util.function.Function;
import kv.member.config.CompactionConfig;

/// Decides when to compact, and up to which revision. Confined to the loop that calls it.
///
/// At each check, the leader calls [#dueRevision] first. All members then call [#observe].
public interface CompactionSchedule {

    /// Creates the configured schedule.
    ///
    /// @param space creates that of the mode `space` from its retention
    /// @throws IllegalArgumentException if automatic compaction is off
    static CompactionSchedule of(
            CompactionConfig config, Function<Duration, CompactionSchedule> space) {
        return switch (config.mode()) {
            case PERIODIC -> new PeriodicSchedule(Duration.ofNanos(config.retention()));
            case REVISION -> new RevisionSchedule(config.retention());
            case SPACE -> space.apply(Duration.ofNanos(config.retention()));
        };
    }

    /// The name of the mode, part of the log messages.
    String mode();

    /// Name of the log field that contains [#retention()].
    default String retentionField() {
        return "compact-period";
    }

    /// How much history is kept: a duration or a number of revisions.
    Object retention();

    /// Time between two checks.
    long intervalNs();

    /// Called once, before the first check.
    void start(long nowNs);

    /// Returns the revision up to which to compact now; 0 for no compaction.
    ///
    /// @param revision the store's current revision
    long dueRevision(long nowNs, long revision);

    /// Records the current revision. Called at the start and at each check, also on followers.
    void observe(long nowNs, long revision);

    /// Records that a revision has been compacted, by this schedule or by a client.
    void compacted(long nowNs, long revision);
}
