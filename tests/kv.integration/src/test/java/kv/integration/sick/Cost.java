package kv.integration.sick;

import java.time.Duration;
import java.util.Locale;

/// What a fault scenario has cost the measured clients, from the start of the fault until the
/// cluster had recovered.
///
/// @param exits the number of measured members whose process exited
record Cost(Writes writes, Elections elections, int lostLeases, int endedWatches, int exits) {

    /// @param longestPause the longest time during the fault in which one client had no write
    ///     acknowledged
    record Writes(int acknowledged, int failed, Duration longestPause) {

        String pauseInSeconds() {
            return String.format(Locale.ROOT, "%.1f", longestPause.toMillis() / 1000.0);
        }
    }

    /// @param terms by how much the Raft term has grown
    /// @param won how many of the new terms were seen with a leader
    record Elections(long terms, long won) {
    }
}
