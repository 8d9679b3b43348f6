package kv.daemon.backup;

import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kv.api.spi.backup.BackupTarget;
import kv.daemon.backup.output.RetryingBackupTarget;
import kv.member.backup.archive.BackupHistory;
import kv.member.config.BackupConfig;
import kv.member.loop.Clock;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The argument and the flags that select a continuous backup.
abstract class TargetOptions {

    @Option(names = "--backup-key-file", paramLabel = "FILE",
            description = "the keys of an encrypted backup, as for the server")
    private Optional<Path> keyFile = Optional.empty();

    @Option(names = "--history", paramLabel = "ID", description = "use only this history")
    private Optional<String> history = Optional.empty();

    @Mixin
    private final EngineOptions settings = new EngineOptions();

    /// For a command whose argument is the URL.
    static final class RequiredUrl extends TargetOptions {

        @Parameters(paramLabel = "URL", description = "the --backup-url of the members")
        private URI url;

        @Override
        URI url() {
            return url;
        }
    }

    /// For a command that can also take the URL from a configuration file.
    static final class OptionalUrl extends TargetOptions {

        @Parameters(arity = "0..1", paramLabel = "URL",
                description = "the --backup-url of the members (default: from --config-file)")
        private Optional<URI> url = Optional.empty();

        /// Takes what the command line omits from the settings of the file.
        void fillFrom(BackupConfig configured) {
            url = url.or(() -> Optional.of(configured.url()));
            super.keyFile = super.keyFile.or(configured::keyFile);
        }

        @Override
        URI url() {
            return url.orElseThrow(() -> SnapshotFailure.because("Missing required parameter:"
                    + " 'URL'. Next: give it, or a --config-file that has backup-url."));
        }
    }

    abstract URI url();

    EngineOptions settings() {
        return settings;
    }

    boolean namesHistory() {
        return history.isPresent();
    }

    /// @param err receives warnings while the target fails
    BackupTarget open(Providers providers, PrintStream err) {
        return new RetryingBackupTarget(
                providers.backupTarget(url(), keyFile, settings.plugins()), Clock.SYSTEM, err);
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
