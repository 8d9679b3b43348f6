package kv.raft.core;

import kv.raft.model.RandomSource;

/// Counts ticks since the last message from a leader, up to a random timeout (Raft §5.2). The
/// timeout is drawn from `[base, 2 * base - 1]` at each change of role. Confined to the raft
/// thread.
final class ElectionTimer {

    /// The most by which the count is extended, in timeouts. The disk may just have hung.
    private static final int MAX_EXTENSION = 10;

    private final int baseTicks;
    private final RandomSource random;
    private int elapsedTicks;
    private int timeoutTicks;

    ElectionTimer(int baseTicks, RandomSource random) {
        this.baseTicks = baseTicks;
        this.random = random;
        redraw();
    }

    void tick() {
        elapsedTicks++;
    }

    /// Gives an election one more tick, because this member's sync of its term or vote has taken
    /// one: those of the others may take as long.
    void extend() {
        elapsedTicks = Math.max(elapsedTicks - 1, -MAX_EXTENSION * baseTicks);
    }

    /// Whether ticks of [#extend()] are left.
    boolean isExtended() {
        return elapsedTicks < 0;
    }

    /// Resets the count: after a message from the leader, after granting a vote, or for the next
    /// interval.
    void restart() {
        elapsedTicks = 0;
    }

    /// Resets the count and draws a new random timeout.
    void redraw() {
        elapsedTicks = 0;
        timeoutTicks = baseTicks + random.nextInt(baseTicks);
    }

    /// Whether the random timeout has passed, so that this member should campaign.
    boolean hasExpired() {
        return elapsedTicks >= timeoutTicks;
    }

    /// Whether the shortest possible timeout has passed. Then a follower no longer protects its
    /// leader from candidates, and a leader checks its quorum.
    boolean hasPassedBase() {
        return elapsedTicks >= baseTicks;
    }
}
