package kv.integration.sick;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The most that a fault scenario may cost kvd's clients. No scenario may cost a lease, or the exit
/// of a member whose clients are measured.
enum CostLimit {

    /// The clients notice nothing.
    NOTHING(0, Duration.ofSeconds(4)),

    /// The leader may be replaced once. That can take a second term, if the votes are split.
    ONE_ELECTION(2, Duration.ofSeconds(8)),

    /// Writes may wait or time out, but the leader and the watches stay.
    ONLY_SLOW(0, Duration.ofDays(1)),

    /// A leader is elected and serves while the disks are still slow. Votes that wait for a disk
    /// are often split, and watches may end meanwhile.
    NEW_LEADER(4, Duration.ofSeconds(25));

    private final int maxTermIncrease;
    private final Duration maxPause;

    CostLimit(int maxTermIncrease, Duration maxPause) {
        this.maxTermIncrease = maxTermIncrease;
        this.maxPause = maxPause;
    }

    /// The names of the figures in which a cost exceeds this limit.
    List<String> violationsBy(FaultCost cost) {
        List<String> missed = new ArrayList<>();
        addIf(missed, "failed writes", cost.writes().failedCount() > switch (this) {
            case NOTHING -> 0;
            case ONE_ELECTION -> 2 * TrialClient.writeCountIn(maxPause);
            case ONLY_SLOW, NEW_LEADER -> Integer.MAX_VALUE;
        });
        addIf(missed, "pause", cost.writes().longestPause().compareTo(maxPause) > 0);
        addIf(missed, "elections", cost.elections().termIncrease() > maxTermIncrease
                || cost.elections().wonTermCount() > 1);
        addIf(missed, "leases", cost.lostLeases() > 0);
        addIf(missed, "watches", this != NEW_LEADER && cost.endedWatches() > 0);
        addIf(missed, "exits", cost.exitCount() > 0);
        return missed;
    }

    private static void addIf(List<String> list, String what, boolean applies) {
        if (applies) {
            list.add(what);
        }
    }
}
