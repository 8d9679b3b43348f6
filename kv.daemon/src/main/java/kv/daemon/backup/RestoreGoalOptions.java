package kv.daemon.backup;

import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/// The flags that say up to which moment a backup is restored.
final class RestoreGoalOptions {

    @Option(names = "--to-time", paramLabel = "TIME", description = "restore the state at this"
            + " time, such as 2026-01-31T09:30:00Z (default: the end of the backup)")
    private Optional<String> time = Optional.empty();

    @Option(names = "--to-revision", paramLabel = "N", description = "restore this revision")
    private Optional<Long> revision = Optional.empty();

    @Option(names = "--to-index", paramLabel = "N", description = "restore the entries up to this"
            + " one, as printed by the restore of the first member")
    private Optional<Long> index = Optional.empty();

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
        try {
            return OffsetDateTime.parse(text.replace(' ', 'T')).toInstant().toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException invalid) {
            throw SnapshotFailure.arguments(flag + " needs a date, a time and a zone, such as"
                    + " 2026-01-31T09:30:00Z or 2026-01-31T10:30:00+01:00");
        }
    }
}
