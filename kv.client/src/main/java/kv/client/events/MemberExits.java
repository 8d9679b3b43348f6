package kv.client.events;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kv.api.events.EventKind;

/// Explains lost contacts with what the lost member has recorded itself. The other members cannot
/// tell an orderly stop from a crash.
///
/// @param lifecycle the starts, stops and failures of all members, the oldest first
record MemberExits(List<EventSighting> lifecycle) {

    /// How much earlier than a member's exit the loss of contact may be dated. A loss has the time
    /// of the poll before it, and clocks may differ a little.
    private static final Duration MAX_LOSS_LEAD = Duration.ofSeconds(1);
    private static final Set<EventKind> START_AND_END_KINDS =
            Set.of(EventKind.START, EventKind.STOP, EventKind.FAILURE);

    /// Removes the records of lost and regained contact that an orderly stop explains, and orders a
    /// loss after the failure that has caused it.
    ///
    /// @param all the records of all members, the oldest first, like the result
    static List<EventSighting> explain(List<EventSighting> all) {
        var exits = new MemberExits(
                all.stream().filter(one -> START_AND_END_KINDS.contains(one.kind())).toList());
        List<EventSighting> kept = new ArrayList<>();
        Set<List<String>> plannedLosses = new HashSet<>();
        for (EventSighting one : all) {
            List<String> contact = List.of(one.witness(), one.subjectId());
            boolean wasPlanned = isAboutContact(one) && plannedLosses.remove(contact);
            Optional<EventSighting> exit =
                    one.kind() == EventKind.CONTACT_LOST ? exits.exitBefore(one) : Optional.empty();
            if (exit.filter(own -> own.kind() == EventKind.STOP).isPresent()) {
                plannedLosses.add(contact);
            } else if (!wasPlanned || one.kind() != EventKind.CONTACT_BACK) {
                kept.add(exit.map(failure -> orderedAfter(failure, one)).orElse(one));
            }
        }
        kept.sort(Comparator.comparing(EventSighting::time));
        return kept;
    }

    private static boolean isAboutContact(EventSighting one) {
        return switch (one.kind()) {
            case CONTACT_LOST, NEVER_REACHED, CONTACT_BACK -> true;
            default -> false;
        };
    }

    /// The stop or failure that explains a loss of contact; empty if the lost member has recorded
    /// none since its last start.
    private Optional<EventSighting> exitBefore(EventSighting loss) {
        return lifecycle.reversed().stream().filter(own -> own.subjectId().equals(loss.subjectId()))
                .filter(own -> !own.time().isAfter(own.kind() == EventKind.START
                        ? loss.time() : loss.time().plus(MAX_LOSS_LEAD)))
                .findFirst().filter(own -> own.kind() != EventKind.START);
    }

    private static EventSighting orderedAfter(EventSighting failure, EventSighting loss) {
        Instant earliest = failure.time().plusMillis(1);
        return loss.time().isBefore(earliest)
                ? loss.corrected(loss.kind(), earliest, loss.cause()) : loss;
    }
}
