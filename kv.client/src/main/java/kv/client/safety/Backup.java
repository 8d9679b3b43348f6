package kv.client.safety;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import kv.api.text.GoDuration;
import kv.client.cluster.Verdict;
import kv.client.cluster.Verdict.Level;

/// The state of the continuous backup, as one member with `--backup-url` reports it.
///
/// @param writing whether the member writes the backup; if not, the other values say nothing
/// @param age that of the newest moment that can be restored; empty until a new leader has reached
///     the target
/// @param maxLag the age that the member aims to stay below
/// @param revision the newest that can be restored; 0 before the first snapshot
/// @param error why the target fails; empty if it works
/// @param differs whether the member stores no snapshots, because its data differs
public record Backup(boolean writing, Optional<Duration> age, Duration maxLag, long revision,
        String error, boolean differs) {

    /// A change of the leader or one slow request stays below this.
    private static final Duration TOLERATED = Duration.ofSeconds(30);
    /// The same for a first snapshot. It needs a limit too: a target that hangs reports no error.
    private static final Duration TOLERATED_AT_FIRST = Duration.ofMinutes(5);

    static Backup of(JsonObject json) {
        return new Backup(json.get("writing").getAsBoolean(),
                flag(json, "ageUnknown") ? Optional.empty()
                        : Optional.of(Duration.ofMillis(json.get("ageMs").getAsLong())),
                Duration.ofMillis(json.get("maxLagMs").getAsLong()),
                json.get("revision").getAsLong(), json.get("error").getAsString(),
                flag(json, "differs"));
    }

    /// Older members lack some.
    private static boolean flag(JsonObject json, String name) {
        return json.has(name) && json.get(name).getAsBoolean();
    }

    /// The state in a sentence.
    public Verdict verdict() {
        if (!writing) {
            return concern("Nothing is backed up: no member writes the continuous backup.",
                    "A leader that runs etcd, or kvd without --backup-url, does not. Use"
                            + " move-leader, or give all members the flag.");
        }
        if (age.isEmpty()) {
            return concern("The age of the backup is unknown: the leader has not reached the"
                    + " target since its election.", error.isEmpty()
                            ? "If this lasts, check the target, and the leader's log."
                            : "Check the target: " + error);
        }
        String state = revision == 0 ? "its first snapshot is not stored yet"
                : "it can be restored up to revision " + revision + ", "
                        + GoDuration.format(Duration.ofSeconds(age.get().toSeconds())) + " ago";
        if (!error.isEmpty()) {
            return concern("The backup fails: " + state + ".", "Check the target: " + error);
        }
        if (differs) {
            return concern("The backup gets no snapshots, because the leader's data differs: "
                    + state + ".", "Use move-leader, and then replace that member.");
        }
        return age.get().compareTo(maxLag.plus(revision == 0 ? TOLERATED_AT_FIRST : TOLERATED)) > 0
                ? concern("The backup is behind: " + state + ".",
                        "Check the speed of the target, and the leader's log.")
                : new Verdict(Level.HEALTHY, "Backup: " + state + ".", "", List.of());
    }

    private static Verdict concern(String sentence, String advice) {
        return new Verdict(Level.CONCERN, sentence, advice, List.of());
    }
}
