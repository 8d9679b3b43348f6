package kv.store.engine;

/// Receives the duration of each step of a compaction. A step blocks a thread that also serves
/// writes.
public interface CompactionTimes {

    /// Ignores all durations.
    CompactionTimes NONE = new CompactionTimes() {
        @Override
        public long nowNs() {
            return 0;
        }

        @Override
        public void pruned(long startNs) {
            // discards the duration
        }

        @Override
        public void deleted(int count, long startNs) {
            // discards the duration
        }
    };

    /// The current time, passed as `startNs` to the other methods.
    long nowNs();

    /// The time for which kvd-engine waits between two steps of one compaction.
    default long pauseNs() {
        return 0;
    }

    /// Called on kvd-apply after a step that removed history from the index.
    void pruned(long startNs);

    /// Called on kvd-engine after a step that has deleted `count` rows.
    void deleted(int count, long startNs);
}
