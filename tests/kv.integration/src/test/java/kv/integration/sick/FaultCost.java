package kv.integration.sick;

import java.time.Duration;
import java.util.Locale;

/// What a fault scenario has cost the measured clients, from the start of the fault until the
/// cluster had recovered.
///
/// @param exitCount the number of measured members whose process exited
record FaultCost(Writes writes, Elections elections, int lostLeases, int endedWatches,
        int exitCount) {

    /// @param longestPause the longest time during the fault in which one client had no write
    ///     acknowledged
    record Writes(int acknowledgedCount, int failedCount, Duration longestPause) {

        String pauseInSeconds() {
            return String.format(Locale.ROOT, "%.1f", longestPause.toMillis() / 1000.0);
        }
    }

    /// @param termIncrease by how much the Raft term has grown
    /// @param wonTermCount how many of the new terms were seen with a leader
    record Elections(long termIncrease, long wonTermCount) {
    }
}
