package kv.api.events;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/// The kinds of cluster events that a member records. `docs/reference/monitoring.md` describes
/// each kind.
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
    /// A new leader has written to the backup. It cannot know whether the backup was failing
    /// before.
    BACKUP_WRITTEN("backup-written"),
    BACKUP_GAP("backup-gap"),
    QUOTA_SET("quota-set"),
    QUOTA_REMOVED("quota-removed"),
    QUOTA_INVALID("quota-invalid"),
    REVOCATIONS_LOST("revocations-lost"),
    REVOCATIONS_BACK("revocations-back"),
    REVOCATION_LOSS_ACCEPTED("revocation-loss-accepted"),
    /// An event kind from a newer release, unknown to this one.
    OTHER("");

    private static final Map<String, EventKind> BY_TEXT =
            Arrays.stream(values()).collect(Collectors.toMap(EventKind::text, kind -> kind));

    private final String text;

    EventKind(String text) {
        this.text = text;
    }

    /// Returns the kind with the given JSON name, or [#OTHER].
    public static EventKind of(String text) {
        return BY_TEXT.getOrDefault(text, OTHER);
    }

    /// The name of this kind in JSON.
    public String text() {
        return text;
    }
}
