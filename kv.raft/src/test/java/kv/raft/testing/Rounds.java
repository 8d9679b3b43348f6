package kv.raft.testing;

import java.util.function.BooleanSupplier;

/// Bounds the loops of tests, so that a node that never becomes idle fails instead of hanging.
public final class Rounds {

    private static final int LIMIT = 200;

    private Rounds() {
    }

    /// Repeats `round` while the condition holds, and returns how often.
    public static int repeatWhile(BooleanSupplier condition, Runnable round) {
        int rounds = 0;
        while (condition.getAsBoolean()) {
            rounds++;
            if (rounds > LIMIT) {
                throw new AssertionError("no end after " + LIMIT + " rounds");
            }
            round.run();
        }
        return rounds;
    }
}
