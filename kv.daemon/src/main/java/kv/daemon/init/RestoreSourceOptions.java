package kv.daemon.init;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.pb.snappb.snapshot;
import kv.daemon.backup.Restore;
import kv.daemon.backup.RestoreGoalOptions;
import kv.daemon.backup.restore.RevisionBump;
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
            + " (default for a snapshot: as for kvd recover)")
    private Optional<Long> revisionBump = Optional.empty();

    Optional<Path> snapshot() {
        return snapshot;
    }

    /// The flags that restore the same data whenever and wherever the command runs.
    List<String> flags(Instant now) throws IOException {
        if (revisionBump.orElse(0L) < 0) {
            throw new InitRefusal("--bump-revision must not be negative");
        }
        if (snapshot.isPresent()) {
            if (moment.isGiven() || history.isPresent()) {
                throw new InitRefusal("a snapshot has only one moment: give --snapshot without"
                        + " --history, --to-time, --to-revision and --to-index");
            }
            return snapshotFlags(snapshot.get(), now);
        }
        List<String> words = new ArrayList<>();
        history.ifPresent(id -> words.addAll(List.of("--history", id)));
        words.addAll(moment.fixedFlags(now));
        revisionBump.ifPresent(bump -> words.addAll(List.of("--bump-revision", bump.toString())));
        return words;
    }

    /// The default bump is that of `kvd recover`, because a snapshot does not know the revisions of
    /// earlier restores.
    private List<String> snapshotFlags(Path file, Instant now) throws IOException {
        long bump = revisionBump.isPresent()
                ? revisionBump.get() : RevisionBump.byDefault(Restore.revisionOf(file), now);
        return bump == 0 ? List.of()
                : List.of("--bump-revision", Long.toString(bump), "--mark-compacted");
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
                Writes from now on are not restored. If clients still write, stop those clients, and
                run kvd init restore again.
                """;
    }
}
