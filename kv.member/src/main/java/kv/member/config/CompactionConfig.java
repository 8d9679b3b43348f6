package kv.member.config;

/// Settings of automatic compaction, which the leader runs.
///
/// @param mode how the retention is measured
/// @param retention nanoseconds ([Mode#PERIODIC]) or revisions ([Mode#REVISION]); 0 turns automatic
///        compaction off
public record CompactionConfig(Mode mode, long retention) {

    /// How the retention is measured.
    public enum Mode {
        /// By time: the history of this period is kept.
        PERIODIC,
        /// By revisions: this many revisions are kept.
        REVISION
    }

    /// Whether automatic compaction is on.
    public boolean enabled() {
        return retention > 0;
    }
}
