package kv.daemon.init;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.daemon.backup.RestoreGoalOptions;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The flags of `kvd init restore` that say what all members restore.
final class RestoreSourceOptions {

    @Mixin
    private final RestoreGoalOptions moment = new RestoreGoalOptions();

    @Option(names = "--history", paramLabel = "ID",
            description = "use only this backup history, as shown by kvd backup list")
    private Optional<String> history = Optional.empty();

    @Option(names = "--snapshot", paramLabel = "FILE", description = "restore a snapshot instead"
            + " of the backup; the steps copy this file to the members")
    private Optional<Path> snapshot = Optional.empty();

    @Option(names = "--bump-revision", paramLabel = "N", description = "add this number to the"
            + " revision, so that watching clients read the data again; 0 keeps the key history"
            + " (default for a snapshot: the Unix time in milliseconds)")
    private Optional<Long> revisionBump = Optional.empty();

    Optional<Path> snapshot() {
        return snapshot;
    }

    /// The words after `kvd` that restore the same data whenever and wherever they run.
    ///
    /// @param snapshotCopy the path of the snapshot on the member's machine
    List<String> command(Instant now, String snapshotCopy) {
        if (revisionBump.orElse(0L) < 0) {
            throw new InitRefusal("--bump-revision must not be negative");
        }
        if (snapshot.isPresent()) {
            if (moment.isGiven() || history.isPresent()) {
                throw new InitRefusal("a snapshot has only one moment: give --snapshot without"
                        + " --history, --to-time, --to-revision and --to-index");
            }
            return snapshotCommand(now, snapshotCopy);
        }
        List<String> words = new ArrayList<>(List.of("backup", "restore"));
        history.ifPresent(id -> words.addAll(List.of("--history", id)));
        words.addAll(moment.fixedFlags(now));
        revisionBump.ifPresent(bump -> words.addAll(List.of("--bump-revision", bump.toString())));
        return words;
    }

    /// The default bump grows with time, like the bump of `kvd recover`, because a snapshot does
    /// not know the revisions of earlier restores.
    private List<String> snapshotCommand(Instant now, String snapshotCopy) {
        List<String> words = new ArrayList<>(List.of("snapshot", "restore", snapshotCopy));
        long bump = revisionBump.orElse(now.toEpochMilli());
        if (bump > 0) {
            words.addAll(List.of("--bump-revision", Long.toString(bump), "--mark-compacted"));
        }
        return words;
    }

    /// Tells the operator what the commands restore.
    String explanation() {
        if (snapshot.isPresent()) {
            return "These commands restore a snapshot. Afterwards, delete the snapshot's copies"
                    + " on the members.\n";
        }
        if (moment.isGiven()) {
            return "These commands restore the same moment at every member.\n";
        }
        return """
                These commands restore the backup up to now, according to this machine's clock.
                If a member is still running, stop that member and run kvd init restore again.
                Otherwise the restore omits all writes made from now on.
                """;
    }
}
