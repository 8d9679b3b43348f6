package kv.member.config;

/// Settings of automatic compaction, which the leader runs.
///
/// @param mode how the retention is measured
/// @param retention revisions in [Mode#REVISION], else nanoseconds; 0 turns automatic compaction
///        off, except in [Mode#SPACE]
public record CompactionConfig(Mode mode, long retention) {

    /// How the retention is measured.
    public enum Mode {
        /// By time: the history of this period is kept.
        PERIODIC,
        /// By revisions: this many revisions are kept.
        REVISION,
        /// By space: as much history as fits is kept, and at least that of the period.
        SPACE
    }

    /// Whether automatic compaction is on.
    public boolean enabled() {
        return retention > 0 || mode == Mode.SPACE;
    }
}
