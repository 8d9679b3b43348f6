package kv.daemon.backup;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.spi.storage.StorageProvider;
import kv.daemon.backup.output.ProgressLines;
import kv.daemon.backup.restore.InvalidRowPolicy;
import kv.daemon.backup.restore.RestoreNotices;
import kv.store.file.BrokenStore;
import kv.store.file.DiskFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The command `snapshot restore`, which creates a data directory from a snapshot file. It has the
/// flags of etcdutl and additional ones for the storage engine.
@Command(name = "restore", description = "Restores a snapshot into a new data directory."
        + " Every member of the cluster restores the same file.")
final class RestoreCommand implements Callable<Integer> {

    private final Providers providers;
    private final PrintStream err;

    @Parameters(arity = "0..*", paramLabel = "FILE")
    private List<String> arguments = List.of();

    @Mixin
    private final DirectoryOptions member = new DirectoryOptions();

    @Mixin
    private final EngineOptions settings = new EngineOptions();

    @Option(names = "--skip-hash-check", description = "accept a file without a hash, such as one"
            + " copied from a data directory")
    private boolean skipHashCheck;

    @Option(names = InvalidRowPolicy.FLAG, description = InvalidRowPolicy.HELP)
    private boolean repairInvalidRows;

    @Option(names = "--bump-revision", paramLabel = "N", description = RestoreNotices.BUMP_HELP)
    private Optional<Long> givenBump = Optional.empty();

    @Option(names = "--mark-compacted", description = "mark revisions up to the new one as"
            + " compacted; required with a --bump-revision above 0")
    private boolean markCompacted;

    @Option(names = "--once", description = "for a command that runs before each start: do nothing"
            + " if the member is restored")
    private boolean once;

    RestoreCommand(Providers providers, PrintStream err) {
        this.providers = providers;
        this.err = err;
    }

    @Override
    public Integer call() throws IOException {
        Path file = Path.of(SnapshotProgram.file(
                arguments, "snapshot restore requires exactly one argument"));
        if (givenBump.filter(bump -> bump < 0 || bump > 0 != markCompacted).isPresent()) {
            throw SnapshotFailure.arguments("--mark-compacted required if --revision-bump > 0");
        }
        boolean dryRun = member.isDryRun(once);
        member.configFile().apply(true);
        StorageProvider provider = member.provider(settings, providers);
        if (once && member.isRestored(member.newCluster(settings, providers), err)) {
            return 0;
        }
        Restore.Plan plan = member.plan(
                file, skipHashCheck, givenBump.orElse(Restore.PENDING_BUMP), settings, providers);
        var restore = new Restore(DiskFiles.INSTANCE, provider, settings.options(), plan);
        if (repairInvalidRows) {
            restore.repairInvalidRows(err);
        }
        if (dryRun) {
            restore.checkFile().forEach(warning -> err.println("warning: " + warning));
            err.println("dry run: " + file + " can be restored; nothing was written");
            return 0;
        }
        err.println("restoring snapshot " + file + " into " + member.directory()
                + ", storage engine " + provider.name());
        try {
            restore.run(new ProgressLines(err, "loaded")::onProgress)
                    .forEach(warning -> err.println("warning: " + warning));
        } catch (BrokenStore broken) {
            throw SnapshotFailure.because(broken.getMessage());
        }
        if (givenBump.isEmpty()) {
            err.println(RestoreNotices.PENDING_BUMP);
        }
        err.println(RestoreNotices.LOCKS);
        err.println("restored snapshot; " + member.howToStart());
        return 0;
    }
}
