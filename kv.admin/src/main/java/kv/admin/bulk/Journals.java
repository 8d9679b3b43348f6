package kv.admin.bulk;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import kv.admin.frame.Call;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Refusal;
import kv.admin.frame.Visit;
import kv.client.undo.Journal;

/// Keeps the journals of the latest actions, for `keys/undo`. Thread-safe.
///
/// The browser names its action beforehand, so it can undo one whose response was an error or lost.
public final class Journals {

    static final String PARAMETER = "action";

    private static final long MAX_BYTES = 2 * Journal.MAX_BYTES;
    private static final int MAX_COUNT = 1_000;
    private static final int MAX_NAME_CHARS = 64;

    /// The oldest first.
    private final SequencedMap<Id, Journal> journals = new LinkedHashMap<>();

    /// With the user, because a journal has names of keys that others may not see.
    private record Id(String user, String action) {

        static Id of(Visit visit) {
            return new Id(visit.user(), visit.values().text(PARAMETER));
        }
    }

    /// Adds the parameter with which an action becomes undoable.
    public static Call.Draft undoable(Call.Draft call) {
        return call.takes(PARAMETER, Type.STRING,
                "A random name of up to 64 characters, with which keys/undo undoes this change.");
    }

    /// Must be called before an action writes.
    ///
    /// @throws Refusal if the name of the action is too long to be kept
    static void checkName(Visit visit) {
        if (visit.values().has(PARAMETER) && Id.of(visit).action().length() > MAX_NAME_CHARS) {
            throw Refusal.invalid(
                    "The parameter action may have at most " + MAX_NAME_CHARS + " characters.");
        }
    }

    /// Keeps the journal of a visit's action, and forgets the oldest ones if there is no room.
    synchronized void remember(Visit visit, Journal journal) {
        if (!visit.values().has(PARAMETER) || journal.isEmpty()) {
            return;
        }
        // A browser repeats its request after a new login.
        Journal earlier = journals.get(Id.of(visit));
        journals.putLast(Id.of(visit), earlier == null ? journal : earlier.followedBy(journal));
        while (journals.size() > MAX_COUNT
                || journals.values().stream().mapToLong(Journal::sizeBytes).sum() > MAX_BYTES) {
            journals.pollFirstEntry();
        }
    }

    synchronized Optional<Journal> find(Visit visit) {
        return Optional.ofNullable(journals.get(Id.of(visit))).filter(Journal::isComplete);
    }

    synchronized void forget(Visit visit) {
        journals.remove(Id.of(visit));
    }
}
