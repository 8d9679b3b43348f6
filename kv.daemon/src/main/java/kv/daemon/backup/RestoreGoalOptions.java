package kv.daemon.backup;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kv.api.text.TimeText;
import picocli.CommandLine.Option;

/// The flags that say up to which moment a backup is restored.
public final class RestoreGoalOptions {

    @Option(names = "--to-time", paramLabel = "TIME", description = "restore the state at this"
            + " time, such as 2026-01-31T09:30:00Z (default: the end of the backup)")
    private Optional<String> time = Optional.empty();

    @Option(names = "--to-revision", paramLabel = "N", description = "restore this revision")
    private Optional<Long> revision = Optional.empty();

    @Option(names = "--to-index", paramLabel = "N", description = "restore the entries up to this"
            + " one, as printed by the restore of the first member")
    private Optional<Long> index = Optional.empty();

    /// Whether a flag names a moment.
    public boolean isGiven() {
        return !goal().equals(RestoreGoal.END);
    }

    /// The flag and its value that name the moment; nothing for the end of the backup.
    public List<String> flags(Instant now) {
        RestoreGoal goal = goal();
        if (!isGiven()) {
            return List.of();
        }
        if (goal.coordinate() == RestoreGoal.Coordinate.TIME) {
            Instant fixed = Instant.ofEpochMilli(goal.value());
            if (fixed.isAfter(now)) {
                throw SnapshotFailure.arguments("--to-time is in the future. Next: check the time"
                        + " zone, or leave the flag out to restore the end of the backup.");
            }
            return List.of("--to-time", fixed.toString());
        }
        return List.of(index.isPresent() ? "--to-index" : "--to-revision",
                Long.toString(goal.value()));
    }

    RestoreGoal goal() {
        List<RestoreGoal> goals = Stream.of(
                        time.map(text -> new RestoreGoal(RestoreGoal.Coordinate.TIME,
                                parseTimeMs("--to-time", text))),
                        revision.map(value ->
                                new RestoreGoal(RestoreGoal.Coordinate.REVISION, value)),
                        index.map(value -> new RestoreGoal(RestoreGoal.Coordinate.INDEX, value)))
                .flatMap(Optional::stream).toList();
        if (goals.size() > 1) {
            throw SnapshotFailure.arguments(
                    "give only one of --to-time, --to-revision and --to-index");
        }
        return goals.isEmpty() ? RestoreGoal.END : goals.getFirst();
    }

    /// Parses a time into epoch milliseconds. The zone is required, because members in different
    /// zones must restore the same moment.
    static long parseTimeMs(String flag, String text) {
        return TimeText.parseZoned(text).orElseThrow(() -> SnapshotFailure.arguments(
                flag + " needs a date, a time and a zone" + example(text))).toEpochMilli();
    }

    /// `kvsh log` and the console's tables print local times, which lack only the zone.
    private static String example(String text) {
        ZoneId zone = ZoneId.systemDefault();
        return TimeText.parse(text, zone)
                .map(time -> ". If you mean this machine's time zone, write "
                        + time.atZone(zone).toOffsetDateTime())
                .orElse(", such as 2026-01-31T09:30:00Z or 2026-01-31T10:30:00+01:00");
    }
}
