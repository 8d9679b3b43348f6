package kv.client.events;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kv.api.events.EventCause;
import kv.api.events.EventKind;

/// Turns the events of an [EventTimeline] into sentences.
///
/// @param names the members' names by their ids
/// @param removals when members were removed, by their ids
record EventSentences(Map<String, String> names, Map<String, Instant> removals) {

    /// @param seen the records of one event, the earliest first
    EventTimeline.Event event(List<EventSighting> seen) {
        EventSighting first = seen.getFirst();
        EventSighting best = first.kind() == EventKind.ELECTION ? bestOfElection(seen) : first;
        List<String> witnesses =
                seen.stream().map(EventSighting::witness).distinct().sorted().toList();
        return new EventTimeline.Event(first.time(), first.kindName(), isFault(best),
                sentence(best, joinNames(witnesses)) + ".", witnesses,
                seen.stream().map(EventSighting::id).toList());
    }

    /// Picks the record that says most about an election's cause. A member that learns of an
    /// election late knows only of its own absence.
    private EventSighting bestOfElection(List<EventSighting> seen) {
        return seen.stream().filter(seen.getFirst()::isNear).map(this::withoutGuessedCause)
                .max(Comparator.comparing(EventSighting::cause).thenComparing(this::isAboutWitness))
                .orElseThrow();
    }

    /// Removes the cause `SILENT` where it is only a guess: kvd 0.5.0 recorded it whenever it knew
    /// no other cause.
    private EventSighting withoutGuessedCause(EventSighting one) {
        boolean guessed = one.cause() == EventCause.SILENT
                && (!isAboutWitness(one) || one.previousLeader().equals(one.subjectId()));
        return guessed ? one.corrected(one.kind(), one.time(), EventCause.UNKNOWN) : one;
    }

    private boolean isAboutWitness(EventSighting one) {
        return one.witness().equals(name(one.subjectId()));
    }

    /// Whether an election was caused by the removal of the old leader. Never true after a
    /// leadership transfer, where the removal may only seem to be earlier.
    private boolean followsRemoval(EventSighting election) {
        return election.cause().compareTo(EventCause.TRANSFER) < 0
                && !removals.getOrDefault(election.previousLeader(), Instant.MAX)
                        .isAfter(election.time());
    }

    private boolean isFault(EventSighting one) {
        return switch (one.kind()) {
            case CONTACT_LOST, NEVER_REACHED, CANNOT_CONNECT, NO_LEADER, FAILURE, PAUSED,
                    DISK_STALLED, ALARM, DATA_DIFFERS, DATA_DISPUTED, BACKUP_FAILS,
                    BACKUP_GAP, REVOCATIONS_LOST -> true;
            case START -> one.cause() == EventCause.CRASH || one.cause() == EventCause.FAILURE;
            case ELECTION -> !followsRemoval(one) && Set.of(
                    EventCause.SILENT, EventCause.GONE, EventCause.DISK).contains(one.cause());
            default -> false;
        };
    }

    private String sentence(EventSighting one, String witnesses) {
        String who = name(one.subjectId());
        String member = who.equals(one.subjectId()) ? "The member " + who
                : who + " (id " + one.subjectId() + ")";
        String after = ", after " + formatDuration(one.durationMs());
        return switch (one.kind()) {
            case ELECTION -> election(one, who);
            case NO_LEADER -> witnesses + " had no leader, and could serve no writes";
            case HAS_LEADER -> witnesses + " had a leader again" + after;
            case CONTACT_LOST -> witnesses + " lost contact with " + who;
            case NEVER_REACHED -> witnesses + " could not reach " + who + " after starting";
            case CONTACT_BACK -> witnesses + " reached " + who + " again" + after;
            case CANNOT_CONNECT -> witnesses + " could open no new connections to " + who + ": "
                    + one.detail();
            case CONNECTS -> witnesses + " could open connections to " + who + " again" + after;
            case START -> who + " started with kvd " + one.detail() + describePreviousRun(one);
            case STOP -> who + " was stopped in an orderly way";
            case FAILURE -> who + " stopped because of an error: " + one.detail();
            case FORCED -> who + " was forced to be a cluster of its own";
            case PAUSED -> "The process of " + who + " stood still for "
                    + formatDuration(one.durationMs());
            case CLOCK_SET -> "The clock of " + who + " was set "
                    + (one.durationMs() < 0 ? "back" : "forward") + " by "
                    + formatDuration(Math.abs(one.durationMs()));
            case DISK_STALLED -> "The disk of " + who + " stalled: a write took over a second";
            case DISK_WORKS -> "The disk of " + who + " worked again" + after;
            case SNAPSHOT -> witnesses + " caught up with a snapshot from " + who;
            case MEMBER_ADDED -> member + " was added to the cluster as a " + one.detail();
            case MEMBER_PROMOTED -> member + " became a voter";
            case MEMBER_REMOVED -> member + " was removed from the cluster";
            case MEMBER_MOVED -> who + " got the peer URLs " + one.detail();
            case VERSION -> "The cluster version became " + one.detail();
            case ALARM -> "The alarm " + one.detail() + " was raised for " + who
                    + (one.detail().equals("NOSPACE") ? ", so writes were refused" : "");
            case ALARM_CLEARED -> "The alarm " + one.detail() + " of " + who + " was cleared";
            case DATA_DIFFERS -> "A majority contradicted the data of " + who;
            case DATA_AGREES -> "The data of " + who + " was accepted again" + after;
            case DATA_DISPUTED -> "The data of " + one.detail() + " differed, without a majority";
            case DATA_UNDISPUTED -> "The data was no longer in dispute" + after;
            case BACKUP_FAILS -> "The backup began to fail at " + who + "; its log says why";
            case BACKUP_WORKS, BACKUP_WRITTEN -> "The backup worked again at " + who;
            case BACKUP_GAP -> who + " found a gap in the backup, which needs a new snapshot";
            case QUOTA_SET -> "A quota was set for " + one.detail();
            case QUOTA_REMOVED -> "The quota of " + one.detail() + " was removed";
            case QUOTA_INVALID -> "An invalid quota was ignored for " + one.detail();
            case REVOCATIONS_LOST -> who + " lost revocations: " + one.detail();
            case REVOCATIONS_BACK -> who + " got its lost revocations back: " + one.detail();
            case REVOCATION_LOSS_ACCEPTED ->
                    "An operator accepted that " + who + " lost revocations: " + one.detail();
            case OTHER -> witnesses + " recorded the event " + one.kindName() + " about " + who;
        };
    }

    private String election(EventSighting one, String who) {
        String leads = who + " became the leader (term " + one.term() + ")";
        if (one.previousLeader().equals("0")) {
            return isAboutWitness(one) ? leads + " after its start" : one.witness()
                    + " found the leader " + who + " (term " + one.term() + ") after its start";
        }
        String before = name(one.previousLeader());
        if (followsRemoval(one)) {
            return leads + ", because " + before + " had been removed";
        }
        // Another witness may have been cut off for longer than the cluster had no leader.
        String gap = (isAboutWitness(one) ? "; there was" : "; " + one.witness() + " had")
                + " no leader for " + formatDuration(one.durationMs());
        return switch (one.cause()) {
            case GONE -> leads + ", because the process of " + before + " had ended" + gap;
            case SILENT -> leads + ", because it no longer heard " + before + gap;
            case TRANSFER -> leads + ": " + before + " handed over";
            case STOP -> leads + ": " + before + " handed over before it stopped";
            case DISK -> leads + ": " + before + " handed over because its disk had stalled";
            case UNKNOWN, FAILURE, CRASH -> leads;
        };
    }

    private static String describePreviousRun(EventSighting start) {
        return switch (start.cause()) {
            case STOP -> ", after an orderly stop";
            case FAILURE -> ", after an error had stopped it";
            case CRASH -> ", after a crash, a kill or a power failure: it had recorded no stop";
            default -> ", and has recorded no earlier start";
        };
    }

    private String name(String id) {
        return id.equals("0") ? "the cluster" : names.getOrDefault(id, id);
    }

    private static String joinNames(List<String> names) {
        return names.size() == 1 ? names.getFirst()
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }

    /// Formats a duration with two or three digits.
    static String formatDuration(long ms) {
        if (ms < 10_000) {
            return ms < 1_000 ? ms + " ms" : ms / 100 / 10.0 + " s";
        }
        long minutes = ms / 60_000;
        return minutes < 2 ? ms / 1_000 + " s"
                : minutes < 120 ? minutes + " min" : minutes / 60 + " h";
    }
}
