package kv.daemon.backup;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Optional;
import kv.api.spi.storage.StorageEngine;
import kv.member.offline.StoppedMemberState;
import kv.store.wal.WalDirectory;
import picocli.CommandLine.Option;

/// The flags that select which entries of a stopped member's log are applied, and whether damage is
/// tolerated.
public final class StateOptions {

    @Option(names = "--wal-dir", paramLabel = "DIR", description = "directory of the log"
            + " (default: in the data directory)")
    private Optional<Path> walDirectory = Optional.empty();

    @Option(names = "--include-uncommitted", description = "also apply the entries that the member"
            + " does not know to be committed, as a snapshot always does")
    private boolean uncommitted;

    @Option(names = "--allow-damage", description = "use what is readable of a damaged member")
    private boolean allowDamage;

    /// The directory of the log, if it is outside of the data directory.
    public Optional<Path> walDirectory() {
        return walDirectory;
    }

    boolean allowsDamage() {
        return allowDamage;
    }

    /// For a rescue: the last acknowledged writes may be beyond the stored commit index.
    void includeUncommitted() {
        uncommitted = true;
    }

    /// Applies the log to an engine, and warns of entries that are missing from the result.
    ///
    /// @throws SnapshotFailure if entries are missing and the flags do not allow that
    public StoppedMemberState read(StorageEngine engine, WalDirectory log, PrintStream err) {
        StoppedMemberState state = StoppedMemberState.read(engine, log, uncommitted);
        state.log().damage().forEach(damage -> err.println("warning: " + damage));
        long index = state.appliedPosition().index();
        if (state.describeLostEntries().isPresent() && !allowDamage) {
            throw SnapshotFailure.because(state.describeLostEntries().get() + ". Next: "
                    + (log.holdsLog() ? "" : "name the log with --wal-dir, ")
                    + "use another member, or add --allow-damage for the data up to entry "
                    + index + ".");
        }
        if (!state.log().damage().isEmpty()) {
            err.println(state.describeLostEntries().map(loss -> "warning: " + loss)
                    .orElse("nothing is missing: the storage engine has the damaged entries"));
        }
        int unknown = state.undecidedEntries().size();
        if (unknown > 0) {
            err.println("warning: left out " + unknown + (unknown == 1 ? " entry" : " entries")
                    + " of unknown outcome after entry " + index + ", which clients may have seen"
                    + " acknowledged; see --include-uncommitted");
        }
        return state;
    }
}
