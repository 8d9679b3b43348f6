package kv.api.events;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/// What a member has seen happen. `docs/events.md` describes each kind.
public enum EventKind {
    ELECTION("election"),
    NO_LEADER("no-leader"),
    HAS_LEADER("has-leader"),
    CONTACT_LOST("lost"),
    NEVER_REACHED("unreached"),
    CONTACT_BACK("back"),
    CANNOT_CONNECT("cannot-connect"),
    CONNECTS("connects"),
    START("start"),
    STOP("stop"),
    FAILURE("failure"),
    FORCED("forced"),
    PAUSED("paused"),
    CLOCK_SET("clock-set"),
    DISK_STALLED("disk-stalled"),
    DISK_WORKS("disk-works"),
    SNAPSHOT("snapshot"),
    MEMBER_ADDED("added"),
    MEMBER_PROMOTED("promoted"),
    MEMBER_MOVED("moved"),
    MEMBER_REMOVED("removed"),
    VERSION("version"),
    ALARM("alarm"),
    ALARM_CLEARED("alarm-cleared"),
    DATA_DIFFERS("data-differs"),
    DATA_AGREES("data-agrees"),
    DATA_DISPUTED("data-disputed"),
    DATA_UNDISPUTED("data-undisputed"),
    BACKUP_FAILS("backup-fails"),
    BACKUP_WORKS("backup-works"),
    /// The backup works under a new leader, which cannot know whether that ends a failure.
    BACKUP_WRITTEN("backup-written"),
    BACKUP_GAP("backup-gap"),
    /// A kind of a later release.
    OTHER("");

    private static final Map<String, EventKind> BY_TEXT =
            Arrays.stream(values()).collect(Collectors.toMap(EventKind::text, kind -> kind));

    private final String text;

    EventKind(String text) {
        this.text = text;
    }

    /// The kind that has a name in JSON, or [#OTHER].
    public static EventKind of(String text) {
        return BY_TEXT.getOrDefault(text, OTHER);
    }

    /// The name in JSON.
    public String text() {
        return text;
    }
}
