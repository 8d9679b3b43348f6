package kv.daemon.backup;

import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kv.api.spi.backup.BackupTarget;
import kv.daemon.backup.progress.RetryingBackupTarget;
import kv.member.backup.archive.BackupHistory;
import kv.member.loop.Clock;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The argument and the flags that select a continuous backup.
final class TargetOptions {

    @Parameters(paramLabel = "URL", description = "the --backup-url of the members")
    private URI url;

    @Option(names = "--backup-key-file", paramLabel = "FILE",
            description = "the keys of an encrypted backup, as for the server")
    private Optional<Path> keyFile = Optional.empty();

    @Option(names = "--history", paramLabel = "ID", description = "use only this history")
    private Optional<String> history = Optional.empty();

    @Mixin
    private final EngineOptions settings = new EngineOptions();

    EngineOptions settings() {
        return settings;
    }

    boolean namesHistory() {
        return history.isPresent();
    }

    /// @param err receives warnings while the target fails
    BackupTarget open(Providers providers, PrintStream err) {
        return new RetryingBackupTarget(
                providers.backupTarget(url, keyFile, settings.plugins()), Clock.SYSTEM, err);
    }

    /// Returns the history that `--history` names, or all histories without that flag.
    ///
    /// @throws SnapshotFailure if no history matches
    List<BackupHistory> select(List<BackupHistory> all) {
        if (all.isEmpty()) {
            throw SnapshotFailure.because("there is no backup at this URL. Next: compare it with"
                    + " the --backup-url of the members.");
        }
        List<BackupHistory> selected = all.stream()
                .filter(one -> history.map(one.id()::equals).orElse(true)).toList();
        if (selected.isEmpty()) {
            throw SnapshotFailure.because("there is no history " + history.orElseThrow()
                    + ". Next: see kvd backup list.");
        }
        return selected;
    }
}
