package kv.raft.testing;

import java.util.function.BooleanSupplier;

/// Bounds the loops of tests, so that a node that never becomes idle fails instead of hanging.
public final class BoundedLoops {

    private static final int MAX_ROUNDS = 200;

    private BoundedLoops() {
    }

    /// Repeats `round` while the condition holds, and returns how often.
    public static int repeatWhile(BooleanSupplier condition, Runnable round) {
        int rounds = 0;
        while (condition.getAsBoolean()) {
            rounds++;
            if (rounds > MAX_ROUNDS) {
                throw new AssertionError("no end after " + MAX_ROUNDS + " rounds");
            }
            round.run();
        }
        return rounds;
    }
}
