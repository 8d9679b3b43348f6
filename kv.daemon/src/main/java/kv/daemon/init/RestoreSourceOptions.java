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
import kv.daemon.backup.restore.RestoreNotices;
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

    @Option(names = "--bump-revision", paramLabel = "N", description = RestoreNotices.BUMP_HELP)
    private Optional<Long> revisionBump = Optional.empty();

    Optional<Path> snapshot() {
        return snapshot;
    }

    /// The flags of each member's restore.
    List<String> flags(Instant now) {
        if (revisionBump.orElse(0L) < 0) {
            throw new InitRefusal("--bump-revision must not be negative");
        }
        List<String> words = new ArrayList<>();
        if (snapshot.isEmpty()) {
            words.add("--each-member");
            history.ifPresent(id -> words.addAll(List.of("--history", id)));
            words.addAll(moment.flags(now));
        } else if (moment.isGiven() || history.isPresent()) {
            throw new InitRefusal("a snapshot has only one moment: give --snapshot without"
                    + " --history, --to-time, --to-revision and --to-index");
        }
        revisionBump.ifPresent(bump -> words.addAll(List.of("--bump-revision", bump.toString())));
        if (snapshot.isPresent() && revisionBump.orElse(0L) > 0) {
            words.add("--mark-compacted");
        }
        return words;
    }

    /// Tells the operator what the commands restore.
    String explanation() throws IOException {
        if (snapshot.isPresent()) {
            Optional<String> warning = revisionBump.isPresent() ? Optional.empty()
                    : RestoreNotices.clockWarning(Restore.revisionOf(snapshot.get()));
            return "These commands restore a snapshot. Afterwards, delete the snapshot's copies"
                    + " on the members.\n" + warning.map("Warning: %s\n"::formatted).orElse("");
        }
        return moment.isGiven() ? "These commands restore the same moment at every member.\n"
                : "These commands restore all that the backup has when the members have stopped.\n";
    }
}
