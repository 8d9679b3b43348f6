package kv.client.events;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Words the events of a [Timeline].
///
/// @param names the members' names by their ids
record Sentences(Map<String, String> names) {

    /// The causes of an election; a witness that names a later one knows more.
    private static final List<String> CAUSES =
            List.of("unknown", "silent", "gone", "transfer", "stop", "disk");
    /// Kinds and causes.
    private static final Set<String> TROUBLES = Set.of("lost", "no-leader", "failure", "forced",
            "paused", "disk-stalled", "alarm", "data-differs", "backup-fails", "backup-gap",
            "unreached", "cannot-connect", "crash", "silent", "gone", "disk");

    /// @param seen the records of one event, the earliest first
    Timeline.Event event(List<Sighting> seen) {
        Sighting first = seen.getFirst();
        // A member that learns of an election late knows only of its own absence.
        Sighting best = seen.stream().filter(first::isNear).max(Comparator
                .<Sighting>comparingInt(one -> CAUSES.indexOf(one.cause()))
                .thenComparing(one -> one.term() > 0 && one.witness().equals(name(one.subject()))))
                .orElseThrow();
        List<String> witnesses = seen.stream().map(Sighting::witness).distinct().sorted().toList();
        return new Timeline.Event(first.time(), first.kind(),
                TROUBLES.contains(best.kind()) || TROUBLES.contains(best.cause()),
                sentence(best, listed(witnesses)) + ".", witnesses);
    }

    private String sentence(Sighting one, String witnesses) {
        String who = name(one.subject());
        String member = who.equals(one.subject()) ? "The member " + who
                : who + " (id " + one.subject() + ")";
        String after = ", after " + span(one.ms());
        return switch (one.kind()) {
            case "election" -> election(one, who);
            case "no-leader" -> witnesses + " had no leader, and could serve no writes";
            case "has-leader" -> witnesses + " had a leader again" + after;
            case "lost" -> witnesses + " lost contact with " + who;
            case "unreached" -> witnesses + " could not reach " + who + " after starting";
            case "back" -> witnesses + " reached " + who + " again" + after;
            case "cannot-connect" -> witnesses + " could open no new connections to " + who + ": "
                    + one.detail();
            case "connects" -> witnesses + " could open connections to " + who + " again" + after;
            case "start" -> who + " started with kvd " + one.detail() + runBefore(one);
            case "stop" -> who + " was stopped in an orderly way";
            case "failure" -> who + " stopped because of an error: " + one.detail();
            case "forced" -> who + " was forced to be a cluster of its own";
            case "paused" -> "The process of " + who + " stood still for " + span(one.ms());
            case "disk-stalled" -> "The disk of " + who + " stalled: a write took over a second";
            case "disk-works" -> "The disk of " + who + " worked again" + after;
            case "snapshot" -> witnesses + " caught up with a snapshot from " + who;
            case "added" -> member + " was added to the cluster as a " + one.detail();
            case "promoted" -> member + " became a voter";
            case "removed" -> member + " was removed from the cluster";
            case "moved" -> who + " got the peer URLs " + one.detail();
            case "version" -> "The cluster version became " + one.detail();
            case "alarm" -> "The alarm " + one.detail() + " was raised for " + who
                    + (one.detail().equals("NOSPACE") ? ", so writes were refused" : "");
            case "alarm-cleared" -> "The alarm " + one.detail() + " of " + who + " was cleared";
            case "data-differs" -> "A majority contradicted the data of " + who;
            case "data-agrees" -> "The data of " + who + " was accepted again" + after;
            case "backup-fails" -> "The backup began to fail at " + who + "; its log says why";
            case "backup-works" -> "The backup worked again at " + who;
            case "backup-gap" -> who + " found a gap in the backup, which needs a new snapshot";
            default -> witnesses + " recorded the event " + one.kind() + " about " + who;
        };
    }

    private String election(Sighting one, String who) {
        String leads = who + " became the leader (term " + one.term() + ")";
        String before = name(one.before());
        // Another witness may have been cut off for longer than the cluster had no leader.
        String gap = (one.witness().equals(who) ? "; there was" : "; " + one.witness() + " had")
                + " no leader for " + span(one.ms());
        return switch (one.cause()) {
            case "gone" -> leads + ", because the process of " + before + " had ended" + gap;
            case "silent" -> leads + ", because a majority no longer heard " + before + gap;
            case "transfer" -> leads + ": " + before + " handed over";
            case "stop" -> leads + ": " + before + " handed over before it stopped";
            case "disk" -> leads + ": " + before + " handed over because its disk had stalled";
            default -> one.witness().equals(who) ? leads + " after its start" : one.witness()
                    + " found the leader " + who + " (term " + one.term() + ") after its start";
        };
    }

    private static String runBefore(Sighting start) {
        return switch (start.cause()) {
            case "stop" -> ", after an orderly stop";
            case "failure" -> ", after an error had stopped it";
            case "crash" -> ", after a crash, a kill or a power failure: it had recorded no stop";
            default -> ", and has recorded no earlier start";
        };
    }

    private String name(String id) {
        return id.equals("0") ? "the cluster" : names.getOrDefault(id, id);
    }

    private static String listed(List<String> names) {
        return names.size() == 1 ? names.getFirst()
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }

    /// A length of time, with two or three digits.
    static String span(long ms) {
        if (ms < 10_000) {
            return ms < 1_000 ? ms + " ms" : ms / 100 / 10.0 + " s";
        }
        long minutes = ms / 60_000;
        return minutes < 2 ? ms / 1_000 + " s"
                : minutes < 120 ? minutes + " min" : minutes / 60 + " h";
    }
}
