package kv.plugin.storage.rocksdb;

/// Decides whether a look into RocksDB's cache is likely to pay off. A miss costs half as much as
/// the read that follows it, so while most looks miss, only a sample is made.
///
/// Any thread. Updates are not atomic, because a lost one only shifts an estimate.
final class CacheOdds {

    static final int SAMPLE = 16;
    private static final int MAX_SCORE = 8;

    /// Recent hits minus recent misses.
    private volatile int score = MAX_SCORE;
    private volatile int skipped;

    /// Whether to look into the cache this time.
    boolean worthLooking() {
        if (score >= 0) {
            return true;
        }
        int now = (skipped + 1) % SAMPLE;
        skipped = now;
        return now == 0;
    }

    /// Records the outcome of a look.
    void looked(boolean hit) {
        score = Math.clamp(score + (hit ? 1 : -1), -MAX_SCORE, MAX_SCORE);
    }
}
