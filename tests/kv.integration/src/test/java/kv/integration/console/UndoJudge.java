package kv.integration.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kv.api.pb.mvccpb.KeyValue;

/// Judges an undo by the changes that the cluster has recorded. Shares no code with the undo.
///
/// @param sourceOf returns the source of a copy or a rename for its new name, and otherwise the key
/// @param changes all changes from the action on, in their order
/// @param hindrances what has happened between the action and its undo
record UndoJudge(boolean rename, UnaryOperator<String> sourceOf, List<Change> changes,
        Hindrances hindrances) {

    enum Author { ACTION, OTHER, UNDO }

    /// A key that does not exist is the default instance.
    record Change(Author author, long revision, String key, KeyValue before, KeyValue after) {
    }

    record Hindrances(Set<Long> endedLeases, Optional<String> deniedPrefix, boolean compacted) {
    }

    /// @param reasons the reason for each key that the undo has named as skipped
    void check(Map<String, String> reasons) {
        Map<String, Change> written = writesOfAction();
        changes.stream().map(Change::key).distinct().flatMap(key -> undoOf(key).stream())
                .forEach(undo -> checkReverts(written.get(undo.key()), undo));
        written.values().stream().filter(write -> undoOf(write.key()).isEmpty())
                .forEach(write -> checkNamed(write.key(), reasons, written));
    }

    /// Joins the writes of a key that follow each other, and otherwise keeps the last.
    private Map<String, Change> writesOfAction() {
        Map<String, Change> written = new HashMap<>();
        changes.stream().filter(change -> change.author() == Author.ACTION).forEach(change ->
                written.merge(change.key(), change, (first, again) ->
                        !first.after().equals(again.before()) ? again : new Change(Author.ACTION,
                                again.revision(), again.key(), first.before(), again.after())));
        return written;
    }

    /// A write that has raced with a deletion is taken back, and then does not count.
    private Optional<Change> undoOf(String key) {
        List<Change> undos = changesOf(key).filter(one -> one.author() == Author.UNDO).toList();
        if (undos.size() > 1) {
            assertEquals(undos.getFirst().before().getValue(), undos.getLast().after().getValue());
        }
        return undos.stream().findFirst().filter(_ -> undos.size() == 1);
    }

    private void checkReverts(Change write, Change undo) {
        assertNotNull(write, () -> "the action has not written " + undo);
        assertEquals(write.after(), undo.before(), "the undo has overwritten a later change");
        assertFalse(changesOf(undo.key()).anyMatch(one -> one.author() == Author.OTHER
                        && one.revision() > write.revision() && one.revision() < undo.revision()),
                () -> "the undo has ignored a later deletion of " + undo.key());
        assertEquals(write.before().getModRevision() == 0, undo.after().getModRevision() == 0);
        assertEquals(write.before().getValue(), undo.after().getValue(), undo.key());
        assertEquals(write.before().getLease(), undo.after().getLease(), undo.key());
        String source = sourceOf.apply(undo.key());
        if (rename && !source.equals(undo.key())) {
            assertEquals(Optional.of(undo.revision()), undoOf(source).map(Change::revision),
                    () -> undo.key() + " has not moved back in one transaction");
        } else if (!source.equals(undo.key())) {
            assertFalse(changesOf(source).filter(one -> one.revision() <= undo.revision())
                    .reduce((_, later) -> later).filter(last -> lacksValueOf(write, last))
                    .isPresent(), undo.key() + " was the only copy");
        }
    }

    private Stream<Change> changesOf(String key) {
        return changes.stream().filter(change -> change.key().equals(key));
    }

    private static boolean lacksValueOf(Change copy, Change source) {
        return !source.after().getValue().equals(copy.after().getValue());
    }

    /// A renamed key is named by its new name, and a deleted folder may be named as a whole.
    private void checkNamed(String key, Map<String, String> reasons, Map<String, Change> written) {
        String name = reasons.keySet().stream().filter(named -> named.equals(key)
                        || rename && sourceOf.apply(named).equals(key)
                        || named.endsWith("/") && key.startsWith(named))
                .findAny().orElseThrow(() -> new AssertionError(key + " stays, and is not named"));
        String target = name.endsWith("/") ? key : name;
        String source = sourceOf.apply(target);
        KeyValue earlier = written.containsKey(target)
                ? written.get(target).before() : KeyValue.getDefaultInstance();
        boolean confirmed = switch (reasons.get(name)) {
            case "changed" -> othersChanged(target, written.get(key).revision())
                    || rename && othersChanged(source, written.get(key).revision());
            case "only_copy" -> !rename
                    && changesOf(source).anyMatch(one -> lacksValueOf(written.get(key), one));
            case "lease_ended" -> hindrances.endedLeases().contains(earlier.getLease());
            case "denied" -> hindrances.deniedPrefix().filter(prefix ->
                    target.startsWith(prefix) || source.startsWith(prefix)).isPresent();
            case "compacted" -> hindrances.compacted()
                    && (rename || earlier.getModRevision() != 0);
            default -> false;
        };
        assertTrue(confirmed, () -> name + " is not " + reasons.get(name));
    }

    private boolean othersChanged(String key, long afterRevision) {
        return changes.stream().anyMatch(change -> change.author() == Author.OTHER
                && change.key().equals(key) && change.revision() > afterRevision);
    }
}
