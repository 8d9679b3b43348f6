package kv.simulation.cluster;

import kv.member.loop.Clock;
import kv.simulation.plant.Bug;

/// Result of a search for a seed whose run detects a planted bug.
///
/// @param bug the planted bug
/// @param seed the first seed whose run detects the bug; 0 if none does
/// @param tookMs duration of the search
/// @param verdict the message of the checker
public record BugSearch(Bug bug, long seed, long tookMs, String verdict) {

    /// Runs the seeds from 1 on until a checker reports a violation.
    public static BugSearch of(Bug bug, long mostSeeds) {
        long startMs = Clock.SYSTEM.unixMs();
        for (long seed = 1; seed <= mostSeeds; seed++) {
            String verdict = verdict(bug, seed);
            if (!verdict.isEmpty()) {
                return new BugSearch(bug, seed, Clock.SYSTEM.unixMs() - startMs, verdict);
            }
        }
        return new BugSearch(bug, 0, Clock.SYSTEM.unixMs() - startMs, "not detected");
    }

    /// Runs a seed and returns the violation that a checker reports; empty if there is none.
    public static String verdict(Bug bug, long seed) {
        try {
            Simulation.run(seed, Settings.of(seed).with(bug));
            return "";
        } catch (AssertionError noticed) {
            return noticed.getMessage().lines().findFirst().orElse("");
        }
    }
}
