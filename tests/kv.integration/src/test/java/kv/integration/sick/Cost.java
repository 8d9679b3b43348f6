package kv.integration.sick;

import java.time.Duration;
import java.util.Locale;

/// What a condition has cost the clients that count, from its beginning until the cluster was well.
///
/// @param exits the members of these clients that ended
record Cost(Writes writes, Elections elections, int lostLeases, int endedWatches, int exits) {

    /// @param longestPause the longest time of the condition in which one client had no write
    ///     acknowledged
    record Writes(int acknowledged, int failed, Duration longestPause) {

        String pauseInSeconds() {
            return String.format(Locale.ROOT, "%.1f", longestPause.toMillis() / 1000.0);
        }
    }

    /// @param terms by how much the term has grown
    /// @param won how many of these terms were seen with a leader
    record Elections(long terms, long won) {
    }
}
