package kv.member.config;

import java.util.OptionalLong;

/// Intervals of heartbeats, elections and watch progress. One Raft tick is one heartbeat interval.
///
/// @param heartbeatMs interval of the leader's heartbeats
/// @param electionMs time without a heartbeat after which a follower campaigns; at least 5 ×
///     `heartbeatMs`, at most 50,000
/// @param initialTickAdvance whether a starting member shortens its first election timeout
/// @param preVote whether candidates run a pre-vote before they increase the term (thesis §9.6)
/// @param watchProgressNs interval of progress notifications to watchers
/// @param watchProgressToAll whether compactions and a stop also notify watchers that did not ask
/// @param leaderPriority a leader hands over to a voter with a higher one; empty for none
public record TimingConfig(long heartbeatMs, long electionMs, boolean initialTickAdvance,
        boolean preVote, long watchProgressNs, boolean watchProgressToAll,
        OptionalLong leaderPriority) {

    private static final long REQUEST_BASE_MS = 5_000;

    /// The election timeout in ticks.
    public int electionTicks() {
        return (int) (electionMs / heartbeatMs);
    }

    /// The minimum lease TTL in seconds: 1.5 times the election timeout, computed in whole ticks.
    /// All members must compute the same value.
    public long minLeaseTtlSeconds() {
        return Math.ceilDiv(3 * electionTicks() / 2 * heartbeatMs, 1_000);
    }

    /// Timeout for one request in the server in milliseconds; 7,000 with the default settings.
    public long requestTimeoutMs() {
        return REQUEST_BASE_MS + 2 * electionMs;
    }
}
