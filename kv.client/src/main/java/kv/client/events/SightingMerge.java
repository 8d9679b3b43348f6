package kv.client.events;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import kv.api.events.EventKind;

/// Joins the records that members have of the same event. Used by one thread.
final class SightingMerge {

    private final List<List<EventSighting>> events = new ArrayList<>();
    private final Map<EventKind, List<List<EventSighting>>> byKind = new EnumMap<>(EventKind.class);
    /// The records of the newest start or end of each fault, by topic.
    private final Map<String, List<EventSighting>> newestByTopic = new HashMap<>();

    private SightingMerge() {
    }

    /// Groups the records by event.
    ///
    /// @param all the records of all members, the oldest first, like the result and each group in
    ///     it
    static List<List<EventSighting>> merge(List<EventSighting> all) {
        var merge = new SightingMerge();
        all.forEach(merge::add);
        return merge.events;
    }

    private void add(EventSighting one) {
        switch (one.kind()) {
            case DATA_DIFFERS, DATA_AGREES -> addState("data of " + one.subjectId(), one);
            case DATA_DISPUTED, DATA_UNDISPUTED -> addState("dispute", one);
            case BACKUP_FAILS, BACKUP_WORKS -> addState("backup", one);
            case BACKUP_WRITTEN -> endFailureOfBackup(one);
            case CONTACT_LOST, NEVER_REACHED, CONTACT_BACK ->
                    addOwnState("contact with " + one.subjectId(), one);
            case NO_LEADER, HAS_LEADER -> addOwnState("leader", one);
            default -> addEvent(one);
        }
    }

    /// A cluster-wide fault is one event however many members report it, and lasts until any member
    /// sees its end.
    private void addState(String topic, EventSighting one) {
        addToTopic(topic, one, newest -> true);
    }

    /// Each member begins and ends such a fault for itself. Its record can join only the newest
    /// event of the topic: in an older event, the record would be listed before an earlier change.
    private void addOwnState(String topic, EventSighting one) {
        addToTopic(topic, one, newest -> belongsTo(one, newest));
    }

    private void addToTopic(String topic, EventSighting one, Predicate<List<EventSighting>> joins) {
        List<EventSighting> newest = newestByTopic.get(topic);
        if (newest != null && newest.getFirst().kind() == one.kind() && joins.test(newest)) {
            newest.add(one);
        } else {
            newestByTopic.put(topic, startEvent(one));
        }
    }

    private void endFailureOfBackup(EventSighting written) {
        List<EventSighting> newest = newestByTopic.get("backup");
        if (newest != null && newest.getFirst().kind() == EventKind.BACKUP_FAILS) {
            addState("backup",
                    written.corrected(EventKind.BACKUP_WORKS, written.time(), written.cause()));
        }
    }

    private void addEvent(EventSighting one) {
        List<List<EventSighting>> like =
                byKind.computeIfAbsent(one.kind(), absent -> new ArrayList<>());
        like.reversed().stream().filter(event -> belongsTo(one, event)).findFirst()
                .ifPresentOrElse(event -> event.add(one), () -> like.add(startEvent(one)));
    }

    private List<EventSighting> startEvent(EventSighting first) {
        events.add(new ArrayList<>(List.of(first)));
        return events.getLast();
    }

    /// Whether a record belongs to an event. A member records an event only once, except that it
    /// records the current leader again after each start.
    private static boolean belongsTo(EventSighting one, List<EventSighting> event) {
        return event.getFirst().matches(one) && (one.term() > 0
                || event.stream().noneMatch(other -> other.witness().equals(one.witness())));
    }
}
