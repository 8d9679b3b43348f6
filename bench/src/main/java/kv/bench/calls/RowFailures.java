package kv.bench.calls;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kv.bench.contest.Contest;

/// Lets a turn go on after a row has failed, and fails the turn at its end. Used by one thread.
final class RowFailures {

    private final Contest.Turn turn;
    private final List<String> names = new ArrayList<>();

    /// Measures one row.
    interface Row {

        void measure() throws IOException, InterruptedException;
    }

    RowFailures(Contest.Turn turn) {
        this.turn = turn;
    }

    void attempt(String name, Row row) throws InterruptedException {
        try {
            row.measure();
        } catch (IOException | RuntimeException failure) {
            names.add(name);
            turn.progress().accept("  " + name + " has failed: " + failure.getMessage());
        }
    }

    /// Deletes the files of the turn, unless a row has failed.
    void endTurn() throws IOException {
        if (!names.isEmpty()) {
            throw new IOException("these rows have failed: " + String.join(", ", names));
        }
        Contest.wipe(turn.directory());
    }
}
