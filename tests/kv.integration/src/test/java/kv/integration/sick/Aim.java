package kv.integration.sick;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The most that a fault scenario may cost kvd's clients. No scenario may cost a lease, or the exit
/// of a member whose clients are measured.
enum Aim {

    /// The clients notice nothing.
    NOTHING(0, Duration.ofSeconds(4)),

    /// The leader may be replaced once. That can take a second term, if the votes are split.
    ONE_ELECTION(2, Duration.ofSeconds(8)),

    /// Writes may wait or time out, but the leader and the watches stay.
    ONLY_SLOW(0, Duration.ofDays(1)),

    /// A leader is elected and serves while the disks are still slow. Votes that wait for a disk
    /// are often split, and watches may end meanwhile.
    NEW_LEADER(4, Duration.ofSeconds(25));

    private final int terms;
    private final Duration pause;

    Aim(int terms, Duration pause) {
        this.terms = terms;
        this.pause = pause;
    }

    /// The names of the figures in which a cost exceeds this limit.
    List<String> missedBy(Cost cost) {
        List<String> missed = new ArrayList<>();
        note(missed, "failed writes", cost.writes().failed() > switch (this) {
            case NOTHING -> 0;
            case ONE_ELECTION -> 2 * Client.writesIn(pause);
            case ONLY_SLOW, NEW_LEADER -> Integer.MAX_VALUE;
        });
        note(missed, "pause", cost.writes().longestPause().compareTo(pause) > 0);
        note(missed, "elections", cost.elections().terms() > terms || cost.elections().won() > 1);
        note(missed, "leases", cost.lostLeases() > 0);
        note(missed, "watches", this != NEW_LEADER && cost.endedWatches() > 0);
        note(missed, "exits", cost.exits() > 0);
        return missed;
    }

    private static void note(List<String> list, String what, boolean applies) {
        if (applies) {
            list.add(what);
        }
    }
}
