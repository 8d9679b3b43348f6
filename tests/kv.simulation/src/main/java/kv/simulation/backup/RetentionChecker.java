package kv.simulation.backup;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import kv.member.backup.archive.Archive;
import kv.member.backup.archive.History;
import kv.member.backup.archive.Piece;
import kv.simulation.world.World;

/// Checks each single deletion: every moment within the retention that could be restored before it
/// can be restored after it.
record RetentionChecker(World world, MapTarget stored, long retentionMs) {

    /// @param nowMs the time of the member that deletes
    void delete(String name, long nowMs) throws IOException {
        String history = Piece.parse(name).orElseThrow().history();
        Optional<History.Span> before = newestSpan(history);
        stored.delete(name);
        Optional<History.Span> after = newestSpan(history);
        long cutoffMs = nowMs - retentionMs;
        if (before.isEmpty() || before.get().to().timeMs() < cutoffMs) {
            return;
        }
        world.invariants().require(after.isPresent()
                && after.get().to().index() == before.get().to().index()
                && after.get().from().timeMs() <= Math.max(cutoffMs, before.get().from().timeMs()),
                "retention", () -> "deleting " + name + " at " + nowMs + " turns " + before
                        + " into " + after);
    }

    private Optional<History.Span> newestSpan(String id) throws IOException {
        return new Archive(stored).histories().stream().filter(history -> history.id().equals(id))
                .map(History::spans).filter(spans -> !spans.isEmpty()).map(List::getLast).findAny();
    }
}
